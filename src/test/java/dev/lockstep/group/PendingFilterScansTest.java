package dev.lockstep.group;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.group.PendingFilterScans.Places;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class PendingFilterScansTest {
    private static final Map<Long, String> FILTERED = Map.of(1L, "a", 2L, "b");
    private static final Places NOWHERE = new Places(Set.of(), Set.of());
    private static final Places EVERYWHERE = new Places(Set.of(1L, 2L), Set.of());

    private final PendingFilterScans pendingScans = new PendingFilterScans();

    @BeforeEach
    void beginsWithAllQueues() {
        assertEquals(EVERYWHERE, pendingScans.take(FILTERED, 0, true));
    }

    @Test
    void namesAChangedPartitionOfAFilteredQueueOnce() {
        pendingScans.add(1, List.of(10L));
        pendingScans.add(3, List.of(30L));

        assertEquals(new Places(Set.of(), Set.of(10L)), pendingScans.take(FILTERED, 1, true));
        assertEquals(NOWHERE, pendingScans.take(FILTERED, 2, true));
    }

    @Test
    void namesTheWholeQueueOfANewOrChangedGroup() {
        assertEquals(new Places(Set.of(2L, 3L), Set.of()), pendingScans.take(Map.of(1L, "a", 2L, "changed", 3L, "new"), 1, true));
    }

    @Test
    void namesAllQueuesOnceAMinute() {
        assertEquals(NOWHERE, pendingScans.take(FILTERED, PendingFilterScans.SWEEP.toNanos() - 1, true));
        assertEquals(NOWHERE, pendingScans.take(FILTERED, PendingFilterScans.SWEEP.toNanos(), false));
        assertEquals(EVERYWHERE, pendingScans.take(FILTERED, PendingFilterScans.SWEEP.toNanos(), true));
        assertEquals(NOWHERE, pendingScans.take(FILTERED, PendingFilterScans.SWEEP.toNanos() + 1, true));
    }
}
