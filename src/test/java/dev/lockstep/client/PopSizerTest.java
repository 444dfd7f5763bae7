package dev.lockstep.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.client.PopSizer.Sizes;
import dev.lockstep.client.PoppedBatch.Prefetch;
import dev.lockstep.internal.PrefetchPolicy;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PopSizerTest {
    private static final long MILLI = 1_000_000;
    private static final Prefetch WORK_QUEUE = new Prefetch(false, true, 0);
    private static final Prefetch LIMITED = new Prefetch(false, false, 0);
    private static final Subscription FOUR = Subscription.to("q", "g").concurrency(4);

    private long now;
    private final PrefetchPolicy policy = new PrefetchPolicy(Duration.ZERO, () -> now);

    /** Has just done 40 messages, of 5 ms each. */
    private PopSizer busy(Subscription subscription, Prefetch queue) {
        PopSizer sizer = new PopSizer(subscription, policy);
        sizer.notePop(queue);
        policy.recordCompleted(40, 200 * MILLI);
        return sizer;
    }

    @Test
    void beginsWithOneMessageOrAListForEachThread() {
        assertEquals(Optional.of(new Sizes(1, 1, 1)), new PopSizer(FOUR, policy).next(4, 0));
        assertEquals(Optional.of(new Sizes(64, 4, 16)), new PopSizer(FOUR.messagesPerTransaction(16), policy).next(4, 0));
    }

    @Test
    void leasesAheadWhatItHasDoneInTheLast50MillisOnceHalfOfThatIsLeft() {
        PopSizer sizer = busy(FOUR, WORK_QUEUE);
        assertEquals(Optional.empty(), sizer.next(0, 21));
        now = 50 * MILLI;
        assertEquals(40, sizer.next(0, 20).orElseThrow().batch());
        now = 50 * MILLI + 1;
        assertEquals(Optional.empty(), sizer.next(0, 0));
        assertEquals(3, sizer.next(3, 0).orElseThrow().batch());
    }

    @Test
    void takesOfAnOrderedPartitionWhatOneThreadDoesInATimeSlice() {
        assertEquals(Optional.of(new Sizes(80, 42, 20)), busy(FOUR, new Prefetch(true, true, 0)).next(2, 0));
    }

    @Test
    void aSlowHandlerGetsNothingAhead() {
        PopSizer sizer = new PopSizer(FOUR, policy);
        sizer.notePop(WORK_QUEUE);
        policy.recordCompleted(1, 1000 * MILLI);
        assertEquals(Optional.of(new Sizes(1, 1, 1)), sizer.next(1, 0));
    }

    @Test
    void leasesNothingAheadWithLimitsOrIfItIsTurnedOffOrOnAnOldServer() {
        for (PopSizer sizer : new PopSizer[] {busy(FOUR, LIMITED), busy(FOUR, null),
            busy(FOUR.leaseAhead(false), WORK_QUEUE)}) {
            assertEquals(Optional.empty(), sizer.next(0, 0));
            assertEquals(Optional.of(new Sizes(1, 1, 1)), sizer.next(1, 0));
        }
    }

    @Test
    void withBatchedAcksAPopDoublesUpToWhatTheThreadsDoIn50Millis() {
        PopSizer sizer = busy(FOUR.concurrency(32).batchAcks(true), WORK_QUEUE);
        now = 1000 * MILLI;
        sizer.noteBatchedAcks(30);
        assertEquals(Optional.of(new Sizes(60, 60, 1)), sizer.next(0, 30));
        assertEquals(Optional.empty(), sizer.next(0, 31));
        sizer.noteBatchedAcks(300);
        assertEquals(320, sizer.next(0, 0).orElseThrow().batch());
        sizer.noteBatchedAcks(0);
        assertEquals(Optional.empty(), sizer.next(0, 0));
        assertEquals(Optional.of(new Sizes(3, 3, 1)), sizer.next(3, 0));
    }

    @Test
    void batchedAcksLeaseNothingAheadIfThatIsTurnedOff() {
        PopSizer sizer = busy(FOUR.batchAcks(true).leaseAhead(false), WORK_QUEUE);
        sizer.noteBatchedAcks(30);
        assertEquals(Optional.empty(), sizer.next(0, 0));
    }

    @Test
    void aRunFitsIntoATimeSliceAndAMegabyteAndNoneIsLeasedAhead() {
        PopSizer sizer = busy(FOUR.messagesPerAck(100), new Prefetch(true, true, 0));

        sizer.noteRuns(true, 1000);
        assertEquals(Optional.of(new Sizes(30, 2, 15)), sizer.next(2, 0));
        assertEquals(Optional.empty(), sizer.next(0, 0));
        sizer.noteRuns(true, 250_000);
        assertEquals(Optional.of(new Sizes(8, 2, 4)), sizer.next(2, 0));
        sizer.noteRuns(true, 5_000_000);
        assertEquals(Optional.of(new Sizes(2, 2, 1)), sizer.next(2, 0));
        sizer.noteRuns(false, 1000);
        assertEquals(Optional.of(new Sizes(2, 2, 1)), sizer.next(2, 0));
    }

    @Test
    void aTransactionHas1To1000MessagesAndAStepOne() {
        assertEquals(1000, busy(FOUR.messagesPerTransaction(1000), WORK_QUEUE).next(4, 0).orElseThrow().batch());
        assertThrows(IllegalArgumentException.class, () -> FOUR.messagesPerTransaction(1001));
        assertThrows(IllegalArgumentException.class, () -> FOUR.messagesPerTransaction(0));
        assertThrows(IllegalArgumentException.class,
            () -> new LockstepClient(URI.create("http://localhost")).consume(FOUR.messagesPerTransaction(2), (message, delivery) -> null));
    }
}
