package dev.lockstep.platform.contention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.database.DatabaseException;
import dev.lockstep.platform.database.DatabaseFailure;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LockWaitQueueTest {
    private final Deque<Runnable> ticks = new ArrayDeque<>();
    private long now;
    private final LockWaitQueue queue =
        new LockWaitQueue(new LockWaitQueue.Limits(1, 4, 2, 300, Duration.ofSeconds(10)), () -> now, ticks::add);
    private final Place holder = queue.enter(Footprint.UNKNOWN);

    @BeforeEach
    void takeThePermit() {
        assertTrue(queue.tryAcquire(holder));
    }

    @AfterEach
    void detach() {
        LockWait.detach();
    }

    @Test
    void theOldestCallGetsThePermitAndReturnsItOnce() {
        Place older = timedOut();
        Place newer = timedOut();
        CompletableFuture<WakeReason> second = queue.await(newer, false, 0);
        CompletableFuture<WakeReason> first = queue.await(older, false, 0);

        queue.release(holder, true);
        assertEquals(WakeReason.PERMIT, first.getNow(null));
        assertFalse(second.isDone());
        queue.leave(older, true);
        queue.leave(older, true);
        assertEquals(WakeReason.PERMIT, second.getNow(null));
        assertFalse(queue.tryAcquire(holder));
        queue.leave(newer, true);
        assertTrue(queue.tryAcquire(holder));
    }

    @ParameterizedTest
    @CsvSource({"4, false, 0", "2, true, 0", "3, false, 100"})
    void refusesTheOldestCallBeyondEachLimit(int most, boolean holdsThread, long bytes) {
        List<CompletableFuture<WakeReason>> calls =
            Stream.generate(() -> queue.await(timedOut(), holdsThread, bytes)).limit(most).toList();
        assertFalse(calls.stream().anyMatch(CompletableFuture::isDone));

        assertFalse(queue.await(timedOut(), holdsThread, bytes).isDone());

        assertEquals(WakeReason.REFUSED, calls.get(0).getNow(null));
        assertEquals(most, queue.size());
    }

    @Test
    void onlyAFewCallsTryAgainAndTheOthersEndAtTheirDeadline() {
        CompletableFuture<WakeReason> first = queue.await(timedOut(), false, 0);
        CompletableFuture<WakeReason> second = queue.await(timedOut(), false, 0);

        tickAt(249);
        assertEquals(LockWaitQueue.USUAL_TIMEOUT, queue.shortTimeout(holder));
        assertFalse(first.isDone());
        tickAt(250);
        assertEquals(LockWaitQueue.STALLED_TIMEOUT, queue.shortTimeout(holder));
        assertEquals(WakeReason.RETRY, first.getNow(null));
        tickAt(9999);
        assertFalse(second.isDone());
        tickAt(10_000);
        assertEquals(WakeReason.EXPIRED, second.getNow(null));
    }

    @Test
    void aCallThatGetsThePermitWhileItTriesAgainNoLongerCounts() {
        Place place = timedOut();
        CompletableFuture<WakeReason> woken = queue.await(place, false, 0);
        tickAt(250);
        assertEquals(WakeReason.RETRY, woken.getNow(null));
        assertEquals(1, queue.size());

        queue.release(holder, true);

        assertTrue(queue.tryAcquire(place));
        assertEquals(0, queue.size());
    }

    @Test
    void aStopEndsAllWaits() {
        CompletableFuture<WakeReason> earlier = queue.await(timedOut(), false, 0);

        queue.close();

        assertEquals(WakeReason.EXPIRED, earlier.getNow(null));
        assertEquals(WakeReason.EXPIRED, queue.await(timedOut(), false, 0).getNow(null));
    }

    @Test
    void aTransactionWithAPermitSetsNoTimeout() {
        queue.release(holder, true);
        request();

        assertNull(LockWait.around(LockWait::timeout, false));
    }

    @Test
    void aLatePermitLastsForTheRestOfTheDeadline() {
        CompletableFuture<Void> turn = postponedRequest();
        now = Duration.ofSeconds(7).toNanos();
        queue.release(holder, true);

        assertTrue(turn.isDone());
        LockWait.around(() -> "a check of rights", true);
        assertEquals(Duration.ofSeconds(3), LockWait.around(LockWait::timeout, false));
        assertTrue(queue.tryAcquire(holder));
    }

    @Test
    void aShortStatementTimeoutEndsTheWaitAsItDoesInTheDatabase() {
        CompletableFuture<Void> turn = postponedRequest();
        tickAt(10_000);

        assertTrue(turn.isDone());
        assertEquals(DatabaseFailure.DEADLINE,
            DatabaseFailure.of(assertThrows(DatabaseException.class, () -> LockWait.around(() -> 1, false))));
    }

    @Test
    void aTimeoutOfTheStatementItselfIsFinal() {
        request();

        assertThrows(DatabaseException.class, () -> LockWait.around(() -> {
            LockWait.exceededOwnTimeout();
            throw DatabaseException.lockTimeout();
        }, false));
    }

    private Place timedOut() {
        Place place = queue.enter(Footprint.UNKNOWN);
        queue.noteLock(place);
        return place;
    }

    private LockWait request() {
        LockWait call = new LockWait(queue, LockWait.Mode.POSTPONE, false, Footprint.UNKNOWN);
        call.attach();
        return call;
    }

    private CompletableFuture<Void> postponedRequest() {
        LockWait call = request();
        assertThrows(PostponedException.class, () -> LockWait.around(() -> {
            throw DatabaseException.lockTimeout();
        }, false));
        return call.awaitTurn();
    }

    private void tickAt(long millis) {
        now = Duration.ofMillis(millis).toNanos();
        ticks.remove().run();
    }
}
