package dev.lockstep.append;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.batch.Lanes;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import org.junit.jupiter.api.Test;

class SideBySideTest {
    private static final List<List<Integer>> BATCHES = List.of(List.of(0, 1, 2), List.of(4));
    private static final Set<List<List<Integer>>> DIVIDED = Set.of(List.of(List.of(0, 2), List.of(4)), List.of(List.of(1)));

    private final Lanes lanes = new Lanes(2, 2, 3);
    private final Set<List<List<Integer>>> done = ConcurrentHashMap.newKeySet();

    @Test
    void dividesABacklogByPartitionAndKeepsItsOrder() {
        assertTrue(sideBySide(Thread::new, 0).run(BATCHES, own -> done.add(own) && own.size() == 1));

        assertEquals(DIVIDED, done);
        assertEquals(1, lanes.free());
    }

    @Test
    void fewerMessagesTakeOneLane() {
        assertFalse(sideBySide(Thread::new, 1).run(BATCHES, own -> !done.add(own)));

        assertEquals(Set.of(BATCHES), done);
    }

    @Test
    void takesOneLaneIfNoOtherIsFree() {
        lanes.borrow();
        sideBySide(Thread::new, 0).run(BATCHES, done::add);

        assertEquals(Set.of(BATCHES), done);
        assertEquals(0, lanes.free());
    }

    @Test
    void doesAllTheWorkItselfIfItGetsNoThread() {
        sideBySide(task -> {
            throw new RejectedExecutionException();
        }, 0).run(BATCHES, done::add);

        assertEquals(DIVIDED, done);
    }

    @Test
    void throwsTheFailureOfALaneWhenAllHaveEnded() {
        IllegalStateException failure = new IllegalStateException();

        assertSame(failure, assertThrows(IllegalStateException.class, () -> sideBySide(Thread::new, 0).run(BATCHES, own -> {
            done.add(own);
            throw failure;
        })));

        assertEquals(DIVIDED, done);
        assertEquals(1, lanes.free());
    }

    /** @param lacking how many messages the batches have too few for two lanes */
    private SideBySide<Integer> sideBySide(ThreadFactory threads, int lacking) {
        return new SideBySide<>(lanes, threads, one -> one % 2, one -> one == 0 ? 2 * SideBySide.MIN_MESSAGES_OF_A_LANE - lacking : 0);
    }
}
