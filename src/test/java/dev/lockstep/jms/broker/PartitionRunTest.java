package dev.lockstep.jms.broker;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.client.internal.SqlAcks.Fetched;
import dev.lockstep.queues.Head;
import dev.lockstep.queues.Queues.Leased;
import dev.lockstep.step.Ack;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class PartitionRunTest {
    private static Fetched message(long offset, long ttlMillis) {
        Head head = new Head(UUID.randomUUID(), "orders", "a", offset, Instant.EPOCH, Map.of());
        return new Fetched(new Leased(head, "1", 1, Ack.of("job" + offset, 1, "billing", "lease")), null, true, true, ttlMillis);
    }

    @Test
    void handsNoMessageOverThatHasExpiredInIt() {
        Fetched first = message(0, 0);
        PartitionRun run = new PartitionRun(null, new TaskGroup(), "orders", List.of(first, message(1, 30)));
        run.noteSettled(first.leased());

        await().pollDelay(Duration.ofMillis(40)).until(() -> System.nanoTime() - run.since() > Duration.ofMillis(30).toNanos());

        assertEquals(Optional.empty(), run.poll(_ -> true));
    }
}
