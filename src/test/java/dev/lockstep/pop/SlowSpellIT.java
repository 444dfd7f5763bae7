package dev.lockstep.pop;

import static dev.lockstep.pop.RelayedQueue.assertOutcomeUnknown;
import static dev.lockstep.pop.RelayedQueue.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.relay.AimedCommit;
import dev.lockstep.testing.relay.Fate;
import dev.lockstep.testing.relay.RelayedServer;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

/** A scan that a slow database has delayed does not postpone the next scan. */
class SlowSpellIT {
    /** A pause of twenty times this duration would outlast the pop. */
    private static final Duration SLOW = Duration.ofSeconds(2);

    @Test
    void aWaitingPopGetsAMessageThatOnlyTheScanCanFind() {
        RelayedQueue queue = new RelayedQueue(true);
        String group = Broker.unique("group");
        String query = "subscriptionMode=all&consumerGroup=" + group;
        CompletableFuture<Response> pop;
        try (AimedCommit job = aimAtScanOfJob(); AimedCommit push = RelayedServer.relay().aim(Fate.LANDS_AFTER_BREAK, queue.payload)) {
            job.awaitCaught();
            assertEquals(204, queue.broker.pop(queue.name, query).status());
            assertOutcomeUnknown(queue.broker.push(queue.name, "Default", "late", queue.payload));
            push.awaitCaught();
            try (AimedCommit first = aimAtScan(group).releaseAfter(SLOW); AimedCommit second = aimAtScan(group).releaseAfter(SLOW)) {
                Awaitility.await("two slow scans").until(() -> {
                    assertEquals(204, queue.broker.pop(queue.name, query).status());
                    return first.isCaught() && second.isCaught();
                });
            }
            pop = queue.park("timeout=25000&" + query);
        }
        queue.assertIsFirstDelivery(await(pop));
    }

    /** The periodic job scans for many groups at once, and divides the time among them. While it is held, each pop scans for itself. */
    @SuppressWarnings("FutureReturnValueIgnored") // the pop only keeps the job scanning
    private static AimedCommit aimAtScanOfJob() {
        RelayedQueue idle = new RelayedQueue(true);
        String group = Broker.unique("idle");
        idle.park("timeout=15000&consumerGroup=" + group);
        return aimAtScan(group);
    }

    private static AimedCommit aimAtScan(String group) {
        return RelayedServer.relay().aim(Fate.SLOW, "as last_name", group);
    }
}
