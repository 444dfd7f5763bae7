package dev.lockstep.claim;

import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Says that the next messages of a partition must be looked at before they are claimed, and what {@link MessageSkipper} has found.
 *
 * @param filter of the group, in its stored form
 * @param mayExpire whether some of the messages have a time to live
 * @param hasGaps whether retention may have deleted some of them
 * @param end the first offset that may not be claimed; 0 as long as nobody has looked
 * @param matches of the filter, in order
 */
@NullMarked
record MatchWindow(@Nullable String filter, boolean mayExpire, boolean hasGaps, long end, List<Long> matches) {
    /** Null if all messages can be claimed unseen. */
    static @Nullable MatchWindow of(@Nullable String filter, boolean mayExpire, boolean hasGaps) {
        return filter == null && !mayExpire && !hasGaps ? null : new MatchWindow(filter, mayExpire, hasGaps, 0, List.of());
    }

    MatchWindow found(long newEnd, List<Long> newMatches) {
        return new MatchWindow(filter, mayExpire, hasGaps, newEnd, newMatches);
    }
}
