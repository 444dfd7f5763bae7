package dev.lockstep.hold;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Polls in place of a sequential consumer, so that the order of its polls is certain. */
@ArquillianTest
class RetryBarrierIT {
    @Inject
    private HandlerQueue.Factory queues;
    @Inject
    private LeaseService leases;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void aPollOfADeletedQueueDoesNotLiftTheBarrierOfItsSuccessor() {
        TestQueue queue = new TestQueue("ordered", false);
        HandlerQueue consumer = queues.of(queue.name(), "g", true, 1, 600, null);
        queue.push("old");
        long deleted = await().pollInSameThread().until(consumer::nextPartition, Optional::isPresent).orElseThrow();
        try {
            assertEquals(1, consumer.lease(deleted, 1).messages().size());
            assertEquals(200, Http.ofTestServer().delete("/api/v1/resources/queues/" + queue.name()).status());
            assertEquals(200, queue.configure("ordered", false));
            queue.pushAll(List.of("interrupted", "later"));
            HeldMessage interrupted = await().pollInSameThread().until(() -> consumer.pop(1), leased -> !leased.isEmpty()).get(0);
            leases.release(interrupted.lease(), List.of(interrupted), 600_000);
            RetryBarrier barrier = new RetryBarrier(consumer);
            barrier.blockAt(interrupted);

            assertTrue(consumer.isShared(deleted), "the node still knows the deleted partition");
            barrier.poll(deleted);

            assertEquals(Optional.of(List.of()), barrier.poll(interrupted.partitionId()).map(HandlerQueue.Found::messages),
                "the later message waits");
        } finally {
            consumer.release(deleted, Recheck.ON_EVENT);
        }
    }
}
