package dev.lockstep.ack;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.CursorState;
import dev.lockstep.cursor.CursorWrites.Delay;
import dev.lockstep.message.DeadMark;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;

/** The cursors that a call has locked, and its changes to them. Acks and positions of one call see each other's changes. */
public final class CursorChanges {
    private final Map<CursorKey, CursorState> before;
    private final Map<CursorKey, CursorState> now;
    private final Map<CursorKey, Delay> delays = new HashMap<>();
    private final Set<CursorKey> rewound = new HashSet<>();

    public CursorChanges(Map<CursorKey, CursorState> locked) {
        before = locked;
        now = new HashMap<>(locked);
    }

    /** The cursor after the changes so far; null if the group has none on the partition. */
    public CursorState get(CursorKey key) {
        return now.get(key);
    }

    public void put(CursorKey key, CursorState state) {
        CursorState was = now.put(key, state);
        // a shared cursor may have settled messages with a priority ahead of its position
        if (was != null && (state.committed() < was.committed() || was.isShared() && !state.isShared())) {
            rewound.add(key);
        }
        if (state.attemptOffset() == null) {
            // a new position ends the delay
            delays.remove(key);
        }
    }

    public void remove(CursorKey key) {
        now.remove(key);
        rewound.add(key);
    }

    /** The last settled offsets of the groups that may get settled messages again. */
    Stream<DeadMark.Key> rewound() {
        return rewound.stream().map(key -> key.at(now.containsKey(key) ? now.get(key).committed() : -1));
    }

    /** Delays the next delivery of a cursor that has released its lease. */
    void delay(CursorKey key, long offset, Duration delay) {
        if (!delay.isZero()) {
            delays.put(key, new Delay(offset, delay));
        }
    }

    Map<CursorKey, Delay> delays() {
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
