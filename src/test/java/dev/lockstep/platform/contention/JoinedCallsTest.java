package dev.lockstep.platform.contention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;

class JoinedCallsTest {
    private final AtomicLong now = new AtomicLong();
    private volatile boolean poolHasRoom;
    private final JoinedCalls calls = new JoinedCalls(3, Duration.ofSeconds(25), any -> poolHasRoom, now::get);

    @Test
    void callsUpToTheLimitWaitInTheDatabaseAndStuckOnesLeaveThePoolToOthers() {
        assertEquals(Optional.empty(), besideStuckCalls(2, () -> timeoutOf("p")));
        assertEquals(Optional.of(LockWaitQueue.STALLED_TIMEOUT), besideStuckCalls(3, () -> timeoutOf("p", "own key")));
    }

    @Test
    void callsOfOtherRowsAreNotLimited() {
        assertEquals(Optional.empty(), besideStuckCalls(3, () -> timeoutOf("q")));
    }

    @Test
    void whileThePoolHasRoomACallWaitsForItsTurn() {
        poolHasRoom = true;

        CompletableFuture<Optional<Duration>> next = besideStuckCalls(3, () -> {
            CompletableFuture<Optional<Duration>> call =
                CompletableFuture.supplyAsync(() -> timeoutOf("p"), task -> new Thread(task).start());
            Awaitility.await().until(() -> calls.waiting() == 1);
            assertFalse(call.isDone());
            return call;
        });

        assertEquals(Optional.empty(), next.join());
    }

    @Test
    void aTransactionThatMayHoldTheRowDoesNotWaitForTheOthers() {
        assertEquals(Optional.of(LockWaitQueue.USUAL_TIMEOUT), besideStuckCalls(3, () -> calls.run(Set.of("p"), true, timeout -> timeout)));
    }

    @Test
    void whileThePoolHasRoomItKeepsItsOwnTimeout() {
        poolHasRoom = true;

        assertEquals(Optional.empty(), besideStuckCalls(3, () -> secondStep("p")));
    }

    @Test
    void oldCallsAreStuckOnlyIfTheirRowHasNotChangedHands() {
        assertEquals(Optional.of(JoinedCalls.PATIENCE), inAFullPoolAfter(() -> secondStep("p")));
        assertEquals(Optional.of(LockWaitQueue.USUAL_TIMEOUT), inAFullPoolAfter(() -> secondStep("q")));
        assertEquals(Optional.of(LockWaitQueue.USUAL_TIMEOUT), inAFullPoolAfter(() -> {
            secondStep("p");
            now.addAndGet(JoinedCalls.PATIENCE.toNanos());
        }));
    }

    @Test
    void poolHasRoomUpToSevenEighthsOfCallersOrWithAQuarterFree() {
        assertTrue(LockWaits.hasRoom(32, 28, () -> 0));
        assertFalse(LockWaits.hasRoom(32, 29, () -> 7));
        assertTrue(LockWaits.hasRoom(32, 100, () -> 8));
    }

    private Optional<Duration> inAFullPoolAfter(Runnable event) {
        return besideStuckCalls(3, () -> {
            poolHasRoom = true;
            event.run();
            poolHasRoom = false;
            return secondStep("p");
        });
    }

    private Optional<Duration> secondStep(String row) {
        return calls.run(Set.of(row), true, timeout -> timeout);
    }

    private Optional<Duration> timeoutOf(Object... rows) {
        return calls.run(Set.of(rows), false, timeout -> timeout);
    }

    private <T> T besideStuckCalls(int count, Supplier<T> code) {
        if (count == 0) {
            now.addAndGet(JoinedCalls.PATIENCE.toNanos());
            return code.get();
        }
        return calls.run(Set.of("p", "key " + count), false, timeout -> besideStuckCalls(count - 1, code));
    }
}
