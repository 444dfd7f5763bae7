package dev.lockstep.workqueue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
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

    /** All matches of a filter that have the default priority, and wait up to an offset. */
    record UsualPage(List<Item> items, long readTo) {
    }

    /** Whether its queue is ordered again, and it has nothing left that needs sharing. */
    boolean isDrained() {
        return state.order() == HandOutDecision.Order.BY_OFFSET && Collections.min(marks) >= state.end()
            && state.items().stream().noneMatch(item -> item.source() == Item.Source.OPEN);
    }

    /** The offset before which no message of the default priority waits. */
    long firstUsual() {
        return state.items().stream().filter(Item::isFreshAndUsual).mapToLong(Item::offset).min()
            .orElse(state.readTo().get(Item.USUAL_PRIORITY) + 1);
    }

    /** Of the messages that a filter has to judge out of their order: mostly those with a priority that are not open yet. */
    List<Long> offsetsToJudge() {
        return state.items().stream().filter(item -> !item.hasMatched() && !item.isFreshAndUsual()).map(Item::offset).toList();
    }

    /** The same for a group that wants only some of the {@link #offsetsToJudge}, and has its own page of the default priority. */
    LockedCursor matching(Set<Long> offsets, UsualPage usual) {
        List<Long> readTo = new ArrayList<>(state.readTo());
        readTo.set(Item.USUAL_PRIORITY, usual.readTo());
        return with(readTo, Stream.concat(usual.items().stream(), state.items().stream().filter(item -> !item.isFreshAndUsual())
            .map(item -> item.hasMatched() || offsets.contains(item.offset()) ? item : item.unwanted())).toList());
    }

    LockedCursor with(List<Long> readTo, List<Item> items) {
        return new LockedCursor(state.with(readTo, items), hasDue, end, ripeAt, logStart, marks, priorities);
    }
}
