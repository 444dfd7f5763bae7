package dev.lockstep.ack;

import static dev.lockstep.ack.AckSamples.ack;
import static dev.lockstep.ack.AckSamples.completed;
import static dev.lockstep.claim.DeliverySamples.G;
import static dev.lockstep.claim.DeliverySamples.cursor;
import static dev.lockstep.claim.DeliverySamples.leased;
import static dev.lockstep.claim.DeliverySamples.withRetries;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.ack.AckOutcomes.Retried;
import dev.lockstep.ack.AckSamples.Acked;
import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.LeaseId;
import dev.lockstep.step.Ack;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The failures that are recorded of messages that are delivered again. Partition 7 holds m0 to m9; m3 to m5 are leased. */
class RetriedTest {
    private static final CursorKey KEY = new CursorKey(7, G);
    private static final LeaseId LEASE = LeaseId.of(List.of(7L));

    private static List<Retried> retried(long retriesUsed, Ack... acks) {
        return new Acked().partition(7, 10).cursor(7, withRetries(leased(LEASE, 2, 5), retriesUsed)).decide(acks).decision().retried();
    }

    @Test
    void isTheFirstMessageThatFailed() {
        assertEquals(List.of(new Retried(KEY, 3, 1, "e")), retried(0, ack(7, "m3", LEASE, Ack.Status.FAILED, "e")));
        assertEquals(List.of(new Retried(KEY, 4, 3, "e")), retried(2, completed(7, "m3", LEASE), ack(7, "m4", LEASE, Ack.Status.FAILED, "e"),
            ack(7, "m5", LEASE, Ack.Status.FAILED, "later")));
    }

    @Test
    void hasNoErrorIfTheAckGivesNone() {
        assertEquals(List.of(new Retried(KEY, 3, 1, null)), retried(0, ack(7, "m3", LEASE, Ack.Status.FAILED)));
    }

    @Test
    void isNoMessageThatIsOnlyGivenBack() {
        assertEquals(List.of(), retried(0, ack(7, "m3", LEASE, Ack.Status.RETRY)));
        assertEquals(List.of(new Retried(KEY, 3, 1, "busy")), retried(0, ack(7, "m3", LEASE, Ack.Status.RETRY, "busy")));
    }

    @Test
    void isNoMessageThatIsSettled() {
        assertEquals(List.of(), retried(0, completed(7, "m5", LEASE)));
        assertEquals(List.of(), retried(3, ack(7, "m3", LEASE, Ack.Status.FAILED, "the last")));
        assertEquals(List.of(), retried(0, ack(7, "m3", LEASE, Ack.Status.DEAD_LETTER, "e")));
        assertEquals(List.of(), new Acked().partition(7, 10).cursor(7, cursor(2)).decide(ack(7, "m3", null, Ack.Status.FAILED, "no lease"))
            .decision().retried());
    }
}
