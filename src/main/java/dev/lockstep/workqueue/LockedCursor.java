package dev.lockstep.workqueue;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A shared cursor as a pop has locked and read it.
 *
 * @param hasDue whether open messages may have been due
 * @param end the last offset that delayed processing does not hold back
 * @param ripeAt when delayed processing ends for the message behind that; null if there is none
 * @param marks of each priority, before the pop
 */
@NullMarked
record LockedCursor(HandOutDecision.State state, boolean hasDue, long end, @Nullable Instant ripeAt, long logStart, List<Long> marks,
                    Priorities priorities) {
    /** How the pop keeps track of messages with a priority. */
    enum Priorities {
        /** None lies between the cursor and the end of what was read. */
        NONE,
        MARKED,
        /** See {@link CopyingRepository}. */
        COPIED
    }

    /** Whether its queue is ordered again, and it has nothing left that needs sharing. */
    boolean isDrained() {
        return state.order() == HandOutDecision.Order.BY_OFFSET && Collections.min(marks) >= state.end()
            && state.items().stream().noneMatch(item -> item.source() == Item.Source.OPEN);
    }

    /** The same for a group that wants only these of the messages that are not open yet. */
    LockedCursor matching(Set<Long> offsets) {
        return with(state.readTo(), state.items().stream()
            .map(item -> item.source() == Item.Source.OPEN || offsets.contains(item.offset()) ? item : item.unwanted()).toList());
    }

    LockedCursor with(List<Long> readTo, List<Item> items) {
        return new LockedCursor(state.with(readTo, items), hasDue, end, ripeAt, logStart, marks, priorities);
    }
}
