package dev.lockstep.client.internal.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.Subscription;
import dev.lockstep.client.internal.consumer.PopResult.Prefetch;
import dev.lockstep.client.internal.consumer.PopSizer.Sizes;
import dev.lockstep.internal.PrefetchPolicy;
import java.net.URI;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

class PopSizerTest {
    private static final long MILLI = 1_000_000;
    private static final Prefetch WORK_QUEUE = new Prefetch(false, true, 0);
    private static final Prefetch ORDERED = new Prefetch(true, true, 0);
    private static final Prefetch LIMITED = new Prefetch(false, false, 0);
    private static final Subscription FOUR = Subscription.to("q", "g").concurrency(4);

    private long now;
    private final PrefetchPolicy policy = new PrefetchPolicy(Duration.ZERO, () -> now);

    /** Has just done 40 messages, of 5 ms each. */
    private PopSizer busy(Subscription subscription, Prefetch queue) {
        PopSizer sizer = new PopSizer(subscription, true, policy);
        if (queue != null) {
            sizer.notePop(queue, BackgroundAcks.NONE, 1, 1);
        }
        policy.recordCompleted(40, 200 * MILLI);
        return sizer;
    }

    @Test
    void beginsWithOneMessageOrAListForEachThread() {
        assertEquals(Optional.of(new Sizes(1, 1, 1)), new PopSizer(FOUR, true, policy).next(4, 0));
        assertEquals(Optional.of(new Sizes(64, 4, 16)), new PopSizer(FOUR.messagesPerTransaction(16), true, policy).next(4, 0));
    }

    @Test
    void aStepPopsAListForEachSlotThatItFrees() {
        PopSizer sizer = new PopSizer(FOUR.messagesPerTransaction(10), false, policy);
        sizer.notePop(ORDERED, BackgroundAcks.NONE, 10, 1);
        assertEquals(Optional.of(new Sizes(20, 2, 10)), sizer.forSlots(2));
        assertEquals(11, sizer.slotsFor(11));

        sizer.notePop(WORK_QUEUE, BackgroundAcks.NONE, 10, 1);
        assertEquals(2, sizer.slotsFor(11));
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
        PopSizer sizer = new PopSizer(FOUR, true, policy);
        sizer.notePop(WORK_QUEUE, BackgroundAcks.NONE, 1, 1);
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

    /** A consumer without transactions, which has just done 40 messages of 5 ms each. */
    private PopSizer plain(Subscription subscription) {
        policy.recordCompleted(40, 200 * MILLI);
        return new PopSizer(subscription, false, policy);
    }

    @Test
    void withBatchedAcksAPopDoublesUpToWhatTheThreadsDoIn50Millis() {
        PopSizer sizer = plain(FOUR.concurrency(32).batchAcks(true));
        now = 1000 * MILLI;
        policy.recordCompleted(1);
        sizer.notePop(WORK_QUEUE, BackgroundAcks.ALL_JOBS, 30, 1);
        assertEquals(Optional.of(new Sizes(60, 60, 1)), sizer.next(0, 30));
        assertEquals(Optional.empty(), sizer.next(0, 31));
        sizer.notePop(WORK_QUEUE, BackgroundAcks.ALL_JOBS, 300, 1);
        assertEquals(320, sizer.next(0, 0).orElseThrow().batch());
        sizer.notePop(LIMITED, BackgroundAcks.NONE, 300, 1);
        assertEquals(Optional.empty(), sizer.next(0, 0));
        assertEquals(Optional.of(new Sizes(3, 3, 1)), sizer.next(3, 0));
    }

    @Test
    void batchedAcksLeaseNothingAheadIfThatIsTurnedOff() {
        PopSizer sizer = plain(FOUR.batchAcks(true).leaseAhead(false));
        sizer.notePop(WORK_QUEUE, BackgroundAcks.ALL_JOBS, 30, 1);
        assertEquals(Optional.empty(), sizer.next(0, 0));
    }

    @ParameterizedTest
    @CsvSource({"4999999, true", "5000000, false"})
    void byDefaultOnlyShortJobsArePrefetched(long job, boolean prefetches) {
        PopSizer sizer = plain(FOUR);
        policy.recordJob(job);

        sizer.notePop(WORK_QUEUE, BackgroundAcks.SHORT_JOBS, 30, 1);
        assertEquals(prefetches, sizer.next(0, 0).isPresent());
        sizer.notePop(ORDERED, BackgroundAcks.PREFETCH_ONLY, 1, 1);
        assertEquals(prefetches ? 15 : 1, sizer.next(1, 0).orElseThrow().batch());
    }

    @ParameterizedTest
    @EnumSource(names = {"SHORT_JOBS", "ALL_JOBS"})
    void threadsThatAreAllInLongJobsLeaseNothingAhead(BackgroundAcks acks) {
        PopSizer sizer = plain(FOUR);
        policy.recordJob(1);
        sizer.notePop(WORK_QUEUE, acks, 30, 1);

        now = 50 * MILLI + 1;

        assertEquals(Optional.empty(), sizer.next(0, 0));
    }

    @Test
    void aRunFitsIntoATimeSliceAndAMegabyteAndNoneIsLeasedAhead() {
        PopSizer sizer = plain(FOUR.concurrency(16).messagesPerAck(100));

        sizer.notePop(ORDERED, BackgroundAcks.ALL_JOBS, 1, 1000);
        assertEquals(Optional.of(new Sizes(30, 2, 15, true)), sizer.next(2, 0));
        assertEquals(Optional.empty(), sizer.next(0, 0));
        sizer.notePop(ORDERED, BackgroundAcks.ALL_JOBS, 1, 250_000);
        assertEquals(Optional.of(new Sizes(8, 2, 4, true)), sizer.next(2, 0));
        sizer.notePop(ORDERED, BackgroundAcks.ALL_JOBS, 1, 5_000_000);
        assertEquals(Optional.of(new Sizes(2, 2, 1)), sizer.next(2, 0));
        sizer.notePop(ORDERED, BackgroundAcks.NONE, 1, 1000);
        assertEquals(Optional.of(new Sizes(2, 2, 1)), sizer.next(2, 0));
    }

    @Test
    void aFewThreadsShareEightMegabytes() {
        PopSizer sizer = plain(FOUR.messagesPerAck(100));
        sizer.notePop(ORDERED, BackgroundAcks.ALL_JOBS, 1, 250_000);
        assertEquals(8, sizer.next(1, 0).orElseThrow().perPartition());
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
