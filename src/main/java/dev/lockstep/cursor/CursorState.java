package dev.lockstep.cursor;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.stream.LongStream;

/**
 * The position of a consumer group on a partition: the row of a cursor, or what a decision makes of it.
 *
 * @param committed the last settled offset, -1 before the first one
 * @param lease null if no message is leased
 * @param released the last lease that ended because its whole batch was settled, null if none has since the position was set
 * @param retriesUsed the failed acks since a batch was settled
 * @param attemptOffset the first offset of the last claim, null before the first claim
 * @param attemptCount how many claims have started there
 * @param metadata what the last position stored, or null
 */
public record CursorState(long committed, Lease lease, Released released, long retriesUsed, Long attemptOffset, int attemptCount,
                          String metadata, long totalConsumed) {
    /**
     * A lease, live or expired.
     *
     * @param start the first offset of the leased batch
     * @param end the last offset of the leased batch
     * @param matches the offsets of the batch if the group has a filter, otherwise empty
     */
    public record Lease(UUID token, long start, long end, Instant until, List<Long> matches) {
        public Lease(UUID token, long start, long end, Instant until) {
            this(token, start, end, until, List.of());
        }

        /** Whether the filter has left this offset of the batch out. */
        public boolean isGap(long offset) {
            return !matches.isEmpty() && start < offset && offset < end && Collections.binarySearch(matches, offset) < 0;
        }

        /** Whether its batch has no message, as in the claim of a stream. Then it ends just before its start. */
        public boolean isEmpty() {
            return end < start;
        }

        public boolean isLive(Instant now) {
            return until.isAfter(now);
        }
    }

    /** A lease whose whole batch was settled. Its acks may be repeated. */
    public record Released(UUID token, long start, long end) {
        public boolean covers(long offset) {
            return start <= offset && offset <= end;
        }
    }

    /** Whether consumers share the partition message by message. Then {@code committed} is the last offset that was handed out. */
    public boolean isShared() {
        return attemptOffset != null && attemptOffset < 0;
    }

    /** A new cursor at a position. */
    public static CursorState at(long committed, String metadata) {
        return new CursorState(committed, null, null, 0, null, 0, metadata, 0);
    }

    /** Moves a cursor that has no lease. The failures were those of a message that is settled now. */
    public CursorState advancedTo(long offset) {
        return new CursorState(offset, lease, released, 0, attemptOffset, attemptCount, metadata, consumed(offset));
    }

    /** Moves the cursor inside the leased batch. The current attempt continues at the next message. */
    public CursorState partlySettled(long offset) {
        long last = withGap(offset);
        return new CursorState(last, lease, released, retriesUsed, last + 1, attemptCount, metadata, consumed(last));
    }

    /** Settles the whole batch. */
    public CursorState settled(long offset) {
        Released whole = new Released(lease.token(), lease.start(), lease.end());
        return new CursorState(offset, null, whole, 0, attemptOffset, attemptCount, metadata, consumed(offset));
    }

    /** Releases the lease before the end of its batch. */
    public CursorState released(long offset, long retries) {
        return new CursorState(withGap(offset), null, released, retries, attemptOffset, attemptCount, metadata, consumed(offset));
    }

    /** Releases the lease because a message behind this offset has failed. The rest of the batch keeps its attempts. */
    public CursorState failedAfter(long offset, long retries) {
        return (offset > committed ? partlySettled(offset) : this).released(offset, retries);
    }

    /** Sets the position, which also ends the lease and the count of retries. */
    public CursorState positioned(long offset, String newMetadata) {
        return new CursorState(offset, null, null, 0, null, 0, newMetadata, totalConsumed);
    }

    private long consumed(long offset) {
        long gaps = lease == null || lease.matches().isEmpty() ? 0
            : LongStream.rangeClosed(committed + 1, offset).filter(lease::isGap).count();
        return totalConsumed + Math.max(0, offset - committed) - gaps;
    }

    /** The last offset before the next message of the batch. */
    private long withGap(long offset) {
        long last = offset;
        while (lease != null && lease.isGap(last + 1)) {
            last++;
        }
        return last;
    }
}
