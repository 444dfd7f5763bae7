package dev.lockstep.client.internal.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.client.Subscription;
import org.junit.jupiter.api.Test;

class BackgroundAcksTest {
    private final Subscription plain = Subscription.to("q", "g");
    private final Subscription batching = plain.batchAcks(true);

    @Test
    void eachOptionAllowsMoreOnItsOwnKindOfPartitionAndTurnsTheDefaultOffOnBoth() {
        assertEquals("SHORT_JOBS PREFETCH_ONLY", backgroundAcks(plain));
        assertEquals("ALL_JOBS PREFETCH_ONLY", backgroundAcks(batching));
        assertEquals("SHORT_JOBS ALL_JOBS", backgroundAcks(plain.messagesPerAck(2)));
        assertEquals("NONE NONE", backgroundAcks(plain.batchAcks(false)));
        assertEquals("NONE NONE", backgroundAcks(plain.messagesPerAck(1)));
        assertEquals("NONE NONE", backgroundAcks(plain.leaseAhead(false)));
        assertEquals("ALL_JOBS NONE", backgroundAcks(batching.messagesPerAck(1)));
        assertEquals("NONE ALL_JOBS", backgroundAcks(plain.batchAcks(false).messagesPerAck(2)));
    }

    private static String backgroundAcks(Subscription subscription) {
        return BackgroundAcks.of(subscription, false) + " " + BackgroundAcks.of(subscription, true);
    }
}
