package dev.lockstep.ack;

import static dev.lockstep.claim.DeliverySamples.cursor;
import static dev.lockstep.claim.DeliverySamples.leased;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.LeaseId;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CursorChangesTest {
    private static final LeaseId LEASE = LeaseId.of(List.of(1L));
    private static final CursorKey ONE = new CursorKey(1, "g");
    private static final CursorKey ONE_H = new CursorKey(1, "h");
    private static final CursorKey TWO = new CursorKey(2, "a");
    private static final CursorKey TEN = new CursorKey(10, "a");

    private static CursorChanges changes() {
        return new CursorChanges(Map.of(ONE, cursor(3), ONE_H, leased(LEASE, 0, 5), TEN, cursor(0)));
    }

    @Test
    void returnsWhatWasPut() {
        CursorChanges changes = changes();
        assertEquals(cursor(3), changes.get(ONE));
        assertNull(changes.get(TWO));
        changes.put(ONE, cursor(4));
        changes.put(TWO, cursor(9));
        changes.remove(TEN);
        assertEquals(cursor(4), changes.get(ONE));
        assertEquals(cursor(9), changes.get(TWO));
        assertNull(changes.get(TEN));
    }

    @Test
    void listsChangedCursorsInLockOrder() {
        CursorChanges changes = changes();
        assertTrue(changes.changed().isEmpty() && changes.removed().isEmpty() && changes.released().isEmpty());
        changes.put(TEN, cursor(1));
        changes.put(TWO, cursor(9));
        changes.put(ONE_H, cursor(5));
        changes.put(ONE, cursor(4));
        changes.put(ONE, cursor(3));
        assertEquals(List.of(ONE_H, TWO, TEN), List.copyOf(changes.changed().keySet()));
        assertEquals(cursor(9), changes.changed().get(TWO));
    }

    @Test
    void aReducedLeaseHasSettledSomeOfItsMessages() {
        CursorChanges changes = changes();
        assertEquals(List.of(), changes.reduced());
        changes.put(ONE_H, leased(LEASE, 2, 5));
        changes.put(ONE, cursor(4));
        assertEquals(List.of(ONE_H), changes.reduced());
        changes.put(ONE_H, cursor(5));
        assertEquals(List.of(), changes.reduced());
    }

    @Test
    void ignoresACursorThatWasCreatedAndRemoved() {
        CursorChanges changes = changes();
        changes.put(TWO, cursor(0));
        changes.remove(TWO);
        assertTrue(changes.changed().isEmpty() && changes.removed().isEmpty());
    }

    @Test
    void listsACursorThatWasRemovedAndCreatedAsChanged() {
        CursorChanges changes = changes();
        changes.remove(ONE);
        changes.put(ONE, cursor(0));
        assertEquals(List.of(ONE), List.copyOf(changes.changed().keySet()));
        assertEquals(List.of(), changes.removed());
    }

    @Test
    void listsRemovedCursorsInLockOrder() {
        CursorChanges changes = changes();
        changes.remove(TEN);
        changes.remove(ONE_H);
        changes.remove(ONE);
        assertEquals(List.of(ONE, ONE_H, TEN), changes.removed());
        assertTrue(changes.changed().isEmpty());
    }

    @Test
    void listsCursorsThatLostTheirLeaseOrWentBackAsReleased() {
        CursorChanges changes = changes();
        changes.put(ONE_H, leased(LEASE, 2, 5));
        changes.put(ONE, cursor(9));
        assertEquals(List.of(), changes.released());
        changes.put(ONE_H, cursor(5));
        assertEquals(List.of(ONE_H), changes.released());
        changes.put(ONE, cursor(2));
        assertEquals(List.of(ONE, ONE_H), changes.released().stream().sorted().toList());
        changes.remove(TEN);
        assertEquals(List.of(ONE, ONE_H, TEN), changes.released().stream().sorted().toList());
    }

    @Test
    void sortsCursorsByPartitionAndGroup() {
        assertEquals(List.of(ONE, ONE_H, TWO, TEN), List.of(TEN, ONE_H, TWO, ONE).stream().sorted().toList());
    }
}
