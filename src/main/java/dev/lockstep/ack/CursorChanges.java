package dev.lockstep.ack;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.CursorState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/** The cursors that a call has locked, and its changes to them. Acks and positions of one call see each other's changes. */
public final class CursorChanges {
    private final Map<CursorKey, CursorState> before;
    private final Map<CursorKey, CursorState> now;
    private final Map<CursorKey, Duration> delays = new HashMap<>();

    public CursorChanges(Map<CursorKey, CursorState> locked) {
        before = locked;
        now = new HashMap<>(locked);
    }

    /** The cursor after the changes so far; null if the group has none on the partition. */
    public CursorState get(CursorKey key) {
        return now.get(key);
    }

    public void put(CursorKey key, CursorState state) {
        now.put(key, state);
        if (state.attemptOffset() == null) {
            // a new position ends the delay
            delays.remove(key);
        }
    }

    public void remove(CursorKey key) {
        now.remove(key);
    }

    /** Delays the next delivery of a cursor that has released its lease. */
    void delay(CursorKey key, Duration delay) {
        if (!delay.isZero()) {
            delays.put(key, delay);
        }
    }

    Map<CursorKey, Duration> delays() {
        return delays;
    }

    /** New and changed cursors, in lock order. */
    TreeMap<CursorKey, CursorState> changed() {
        TreeMap<CursorKey, CursorState> changed = new TreeMap<>();
        now.forEach((key, state) -> {
            if (!Objects.equals(before.get(key), state)) {
                changed.put(key, state);
            }
        });
        return changed;
    }

    List<CursorKey> created() {
        return now.keySet().stream().filter(key -> !before.containsKey(key)).toList();
    }

    /** Shared cursors that have got a position. */
    List<CursorKey> unshared() {
        return before.keySet().stream().filter(key -> before.get(key).isShared() && now.containsKey(key) && !now.get(key).isShared()).toList();
    }

    /** Removed cursors, in lock order. */
    List<CursorKey> removed() {
        List<CursorKey> removed = new ArrayList<>(before.keySet());
        removed.removeAll(now.keySet());
        removed.sort(null);
        return removed;
    }

    /** Cursors that lost their lease, went back or were removed: the group may claim messages of these partitions again. */
    List<CursorKey> released() {
        return before.entrySet().stream().filter(entry -> isReleased(entry.getKey(), entry.getValue())).map(Map.Entry::getKey).toList();
    }

    /** Cursors that keep their lease, though some of its messages were settled. */
    List<CursorKey> reduced() {
        return before.entrySet().stream().filter(entry -> isReduced(entry.getValue(), now.get(entry.getKey()))).map(Map.Entry::getKey).toList();
    }

    private static boolean isReduced(CursorState was, CursorState is) {
        return is != null && is.lease() != null && is.committed() > was.committed();
    }

    private boolean isReleased(CursorKey key, CursorState was) {
        CursorState is = now.get(key);
        return is == null || is.lease() == null && (was.lease() != null || is.committed() < was.committed());
    }
}
