package dev.lockstep.retention;

import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Where retention deletes settled messages of a work queue behind one that is not settled.
 *
 * @param end the first offset that is too young, or from which on some group has been handed nothing
 * @param sweptEnd the messages before it were looked at before, and those that are still there were not settled then
 * @param revisitFrom where to go on looking at these again
 */
@NullMarked
record Sweep(long end, long sweptEnd, long revisitFrom) {
    static final Sweep NONE = new Sweep(0, 0, 0);

    /** A stored message, and whether all groups have settled it. */
    record Seen(long offset, boolean isSettled) {
    }

    /**
     * What one transaction does.
     *
     * @param hasMore whether more can be deleted at once
     */
    record Step(long partitionId, List<Long> deleted, long sweptEnd, long revisitFrom, boolean hasMore) {
    }

    /**
     * Decides on two pages of messages.
     *
     * @param again from {@code revisitFrom} on
     * @param fresh from {@code sweptEnd} on
     * @param page the most messages of each
     */
    Step after(long partitionId, List<Seen> again, List<Seen> fresh, int page) {
        List<Long> deleted = Stream.concat(again.stream(), fresh.stream()).filter(Seen::isSettled).map(Seen::offset).toList();
        boolean moreAgain = again.size() == page;
        boolean moreFresh = fresh.size() == page;
        return new Step(partitionId, deleted, moreFresh ? fresh.get(page - 1).offset() + 1 : Math.max(sweptEnd, end),
            moreAgain ? again.get(page - 1).offset() + 1 : 0, moreFresh || (moreAgain && again.stream().anyMatch(Seen::isSettled)));
    }
}
