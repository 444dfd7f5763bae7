package dev.lockstep.claim;

import static dev.lockstep.claim.DeliverySamples.NOW;
import static dev.lockstep.claim.DeliverySamples.decide;
import static dev.lockstep.claim.DeliverySamples.request;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.claim.ClaimDecision.Expired;
import dev.lockstep.claim.ClaimDecision.Later;
import dev.lockstep.claim.DeliverySamples.Partition;
import dev.lockstep.cursor.CursorState;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DeliveryCapTest {
    /** The claimed range; what was counted, as {@code offset:times}, with an exclamation mark if the message is given up. */
    private static String result(ClaimDecision decision) {
        String claimed = decision.claims().stream().map(claim -> claim.start() + "-" + claim.end()).findFirst().orElse("nothing");
        return decision.expired().stream().findFirst()
            .map(one -> claimed + " " + one.cap().offset() + ":" + one.cap().expired() + (one.givenUp() ? "!" : "")).orElse(claimed);
    }

    @Test
    void countsTheExpiredLeaseOfASingleMessage() {
        assertEquals("3-3 3:1", result(decide(request(5, 1), new Partition(7, 3, 10).expired(3).capped(2, -1, 0))));
        assertEquals("nothing 3:2!", result(decide(request(5, 1), new Partition(7, 3, 10).expired(3).capped(2, 3, 1))));
        assertEquals("nothing 3:1!", result(decide(request(5, 1), new Partition(7, 3, 10).expired(3).capped(1, -1, 0))));
    }

    @Test
    void deliversTheMessagesOfAnExpiredBatchOneAtATime() {
        assertEquals("3-3 6:0", result(decide(request(5, 1), new Partition(7, 3, 10).expired(6).capped(1, -1, 0))));
        assertEquals("6-6", result(decide(request(5, 1), new Partition(7, 6, 10).capped(1, 6, 0))));
        assertEquals("7-9", result(decide(request(5, 1), new Partition(7, 7, 10).capped(1, 6, 0))));
    }

    @Test
    void countsNothingWithoutAnExpiredLease() {
        assertEquals("3-3", result(decide(request(5, 1), new Partition(7, 3, 10).capped(2, 3, 1))));
        assertEquals("3-3", result(decide(request(5, 1), new Partition(7, 3, 10).capped(1, 3, 9))));
        assertEquals("3-7", result(decide(request(5, 1), new Partition(7, 3, 10).capped(2, -1, 0))));
    }

    @Test
    void countsNothingOnAQueueWithoutACap() {
        assertEquals("3-7", result(decide(request(5, 1), new Partition(7, 3, 10).expired(3))));
    }

    @Test
    void blamesTheNewestMessageWhereOnlyThatIsDelivered() {
        assertEquals("nothing 9:1!", result(decide(request(5, 1), new Partition(7, 3, 10).conflating().expired(9).capped(1, -1, 0))));
        assertEquals("3-10 9:0", result(decide(request(5, 1), new Partition(7, 3, 11).conflating().expired(9).capped(1, -1, 0))));
    }

    @Test
    void looksAgainAtOnceAfterGivingUp() {
        ClaimDecision decision = decide(request(5, 1), new Partition(7, 3, 10).expired(3).capped(1, -1, 0));
        assertEquals(List.of(new Later(7, Duration.ZERO)), decision.later());
    }

    /** A consumer takes batches and crashes whenever it works on the poisonous message. It works in order, and acks each message. */
    @ParameterizedTest
    @CsvSource({"1,1,0", "1,3,4", "5,1,0", "5,1,2", "5,1,4", "5,3,7", "100,2,19", "7,2,13"})
    void givesUpTheMessageThatCrashesItsConsumerAndNoOther(int batch, int max, long poison) {
        long messages = 20;
        long next = 0;
        long crashes = 0;
        long expiredEnd = -1;
        DeliveryCap cap = new DeliveryCap(-1, 0, NOW);
        while (next < messages) {
            Partition partition = new Partition(7, next, messages).capped(max, cap.offset(), cap.expired());
            ClaimDecision decision = decide(request(batch, 1), expiredEnd < 0 ? partition : partition.expired(expiredEnd));
            expiredEnd = -1;
            for (Expired one : decision.expired()) {
                cap = one.cap();
                if (one.givenUp()) {
                    assertEquals(poison, next);
                    next++;
                }
            }
            if (!decision.claims().isEmpty()) {
                long end = decision.claims().get(0).end();
                boolean crashed = next <= poison && poison <= end;
                next = crashed ? poison : end + 1;
                expiredEnd = crashed ? end : -1;
                crashes += crashed ? 1 : 0;
            }
        }
        assertTrue(crashes == max || crashes == max + 1, crashes + " crashes");
    }

    @Test
    void aMessageIsSuspectIfAConsumerMayHaveCrashedWithItBefore() {
        DeliveryCap fresh = new DeliveryCap(-1, 0, NOW);
        assertFalse(fresh.isSuspect(3, null, NOW));
        assertTrue(fresh.isSuspect(3, null, NOW.plusNanos(1000)));
        assertTrue(fresh.isSuspect(3, new CursorState.Lease(null, 3, 3, NOW), NOW));
        assertTrue(new DeliveryCap(3, 0, NOW).isSuspect(3, null, NOW));
        assertFalse(new DeliveryCap(3, 0, NOW).isSuspect(4, null, NOW));
    }
}
