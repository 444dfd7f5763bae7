package dev.lockstep.platform.contention;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class LinesTest {
    private static final UUID TENANT = UUID.randomUUID();

    private final Deque<Runnable> ticks = new ArrayDeque<>();
    private long now;
    private final LockWaitQueue queue =
        new LockWaitQueue(new LockWaitQueue.Limits(2, 100, 100, 100, Duration.ofSeconds(10)), () -> now, ticks::add);

    @Test
    void aWriteFollowsAnEarlierOneOfItsKeyThatHasNotMetALockYet() {
        Place first = put("key", "partition");
        Place second = put("key");

        assertFalse(queue.awaitTurnBriefly(second));
        CompletableFuture<WakeReason> turn = queue.await(second, false, 0);
        tickAt(5000);
        assertFalse(turn.isDone());
        queue.leave(first, true);
        assertEquals(WakeReason.RETRY, turn.getNow(null));
    }

    @Test
    void tenantsHaveLinesOfTheirOwn() {
        put("key");

        assertTrue(queue.awaitTurnBriefly(queue.enter(Footprint.overwriting(UUID.randomUUID(), List.of("key")))));
    }

    @Test
    void pushesRunSideBySideUntilOneMeetsALock() {
        Place first = push("p");
        assertTrue(queue.awaitTurnBriefly(push("p")));

        timeOut(first);

        assertFalse(queue.awaitTurnBriefly(push("p")));
        assertFalse(queue.awaitTurnBriefly(push("p", "q")));
    }

    @Test
    void aCallThatWaitsForOneOfItsRowsDoesNotBlockItsPartitions() {
        timeOut(put("key", "p"));

        assertTrue(queue.awaitTurnBriefly(push("p")));
    }

    @Test
    void aRowGetsOnePermit() {
        Place first = push("p", "q");
        assertTrue(queue.tryAcquire(first));

        CompletableFuture<WakeReason> second = timeOut(push("p", "r"));

        assertFalse(second.isDone());
        assertTrue(queue.tryAcquire(push("s")));
        queue.leave(first, true);
        assertEquals(WakeReason.PERMIT, second.getNow(null));
    }

    @Test
    void pushesThatWereHeldUpGoOnInOrderAndLaterOnesTogether() {
        Place first = push("p");
        timeOut(first);
        Place second = push("p");
        Place third = push("p");
        CompletableFuture<WakeReason> ofSecond = queue.await(second, false, 0);
        CompletableFuture<WakeReason> ofThird = queue.await(third, false, 0);

        queue.leave(first, true);
        List<CompletableFuture<WakeReason>> later = List.of(queue.await(push("p"), false, 0), queue.await(push("p"), false, 0));
        assertTrue(ofSecond.isDone());
        assertFalse(ofThird.isDone());
        queue.leave(second, true);
        assertTrue(ofThird.isDone());
        assertFalse(later.stream().anyMatch(CompletableFuture::isDone));
        queue.leave(third, true);

        assertTrue(later.stream().allMatch(CompletableFuture::isDone));
        assertTrue(queue.awaitTurnBriefly(push("p")));
    }

    @Test
    void laterPushesKeepTheirOrderIfTheLineStopsAgain() {
        Place first = push("p");
        timeOut(first);
        Place second = push("p");
        queue.await(second, false, 0);
        queue.leave(first, true);
        CompletableFuture<WakeReason> ofThird = queue.await(push("p"), false, 0);
        CompletableFuture<WakeReason> ofFourth = queue.await(push("p"), false, 0);

        tickAt(1000);
        queue.leave(second, true);

        assertTrue(ofThird.isDone());
        assertFalse(ofFourth.isDone());
    }

    private Place put(String key, String... partitions) {
        return queue.enter(Footprint.of(TENANT, List.of(key), List.of(partitions)));
    }

    private Place push(String... partitions) {
        return queue.enter(Footprint.of(TENANT, List.of(), List.of(partitions)));
    }

    private CompletableFuture<WakeReason> timeOut(Place place) {
        queue.noteLock(place);
        return queue.await(place, false, 0);
    }

    private void tickAt(long millis) {
        now = Duration.ofMillis(millis).toNanos();
        ticks.remove().run();
    }
}
