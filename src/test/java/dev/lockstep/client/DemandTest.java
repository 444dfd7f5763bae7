package dev.lockstep.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.client.Demand.Sizes;
import dev.lockstep.client.PoppedBatch.Prefetch;
import java.net.URI;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class DemandTest {
    private static final long MILLI = 1_000_000;
    private static final Prefetch WORK_QUEUE = new Prefetch(false, true, 0);
    private static final Prefetch LIMITED = new Prefetch(false, false, 0);
    private static final Subscription FOUR = Subscription.to("q", "g").concurrency(4);

    /** Has just done 40 messages, of 5 ms each. */
    private static Demand busy(Subscription subscription, boolean takesLists, Prefetch queue) {
        Demand demand = new Demand(subscription, takesLists);
        demand.notePop(queue);
        demand.noteDone(40, 200 * MILLI, 0);
        return demand;
    }

    @Test
    void beginsWithOneMessageOrAListForEachThread() {
        assertEquals(Optional.of(new Sizes(1, 1, 1)), new Demand(FOUR.messagesPerTransaction(16), false).next(4, 0, 0));
        assertEquals(Optional.of(new Sizes(64, 4, 16)), new Demand(FOUR.messagesPerTransaction(16), true).next(4, 0, 0));
    }

    @Test
    void leasesAheadWhatItHasDoneInTheLast50MillisOnceHalfOfThatIsLeft() {
        Demand demand = busy(FOUR, false, WORK_QUEUE);
        assertEquals(Optional.empty(), demand.next(0, 21, 0));
        assertEquals(40, demand.next(0, 20, 50 * MILLI).orElseThrow().batch());
        assertEquals(Optional.empty(), demand.next(0, 0, 50 * MILLI + 1));
        assertEquals(3, demand.next(3, 0, 50 * MILLI + 1).orElseThrow().batch());
    }

    @Test
    void takesOfAnOrderedPartitionWhatOneThreadDoesInATurn() {
        assertEquals(Optional.of(new Sizes(80, 42, 20)), busy(FOUR, false, new Prefetch(true, true, 0)).next(2, 0, 0));
    }

    @Test
    void aSlowHandlerGetsNothingAhead() {
        Demand demand = new Demand(FOUR.messagesPerTransaction(16), false);
        demand.notePop(WORK_QUEUE);
        demand.noteDone(1, 1000 * MILLI, 0);
        assertEquals(Optional.of(new Sizes(1, 1, 1)), demand.next(1, 0, 0));
    }

    @Test
    void leasesNothingAheadWithLimitsOrIfItIsTurnedOffOrOnAnOldServer() {
        for (Demand demand : new Demand[] {busy(FOUR.messagesPerTransaction(16), false, LIMITED), busy(FOUR, false, null),
            busy(FOUR.leaseAhead(false), false, WORK_QUEUE)}) {
            assertEquals(Optional.empty(), demand.next(0, 0, 0));
            assertEquals(Optional.of(new Sizes(1, 1, 1)), demand.next(1, 0, 0));
        }
    }

    @Test
    void aTransactionHas1To1000MessagesAndAStepOne() {
        assertEquals(1000, busy(FOUR.messagesPerTransaction(1000), true, WORK_QUEUE).next(4, 0, 0).orElseThrow().batch());
        assertThrows(IllegalArgumentException.class, () -> FOUR.messagesPerTransaction(1001));
        assertThrows(IllegalArgumentException.class, () -> FOUR.messagesPerTransaction(0));
        assertThrows(IllegalArgumentException.class,
            () -> new LockstepClient(URI.create("http://localhost")).consume(FOUR.messagesPerTransaction(2), (message, delivery) -> null));
    }
}
