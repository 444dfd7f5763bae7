package dev.lockstep.claim;

import dev.lockstep.cursor.CursorState.Lease;
import dev.lockstep.group.FilteredPartition;
import dev.lockstep.limit.Limits;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A partition that a pop may claim, as read after the free cursors among the candidates were locked.
 *
 * @param lastCreatedAt of its newest message; later messages have later instants
 * @param registered whether the group is registered on the queue, or does not need to be
 * @param hasCursor whether the group has a cursor here
 * @param locked whether this transaction has locked the cursor; if not, another transaction has
 * @param nextRead the next offset that the group reads, by its cursor or by its subscription
 * @param ripeEnd the first offset that delayed processing holds back, or that counts for another limit than the next message; or
 *     nextOffset
 * @param ripeAt when the next message is no longer held back, null without delayed processing
 * @param quietAt when the window buffer ends, null without one
 * @param isAging whether retention may remove the next message at any moment
 * @param lease null if the cursor records none
 * @param notBefore when the delay of a retry or a reservation ends, null without one
 * @param largestMessage the bytes of the largest message that was ever stored here
 * @param measured null if the next messages are too small to be measured
 * @param notForGroup which of the next messages that a claim can reach, {@link #LOOK_AHEAD} at most, are cancelled or for another group
 *     alone; null if there are none up to the end, and if a filter or a shared cursor judges each message
 * @param cap null if the queue does not limit deliveries without an ack
 * @param limitValue what the next message counts for if a field of the payload decides that, empty without the field
 * @param sharing null if the partition is read in order
 * @param window null if the group has no filter and none of the messages expires
 */
@NullMarked
public record Candidate(long partitionId, String partition, long queueId, String queue, String namespace, String task,
                 UUID tenant, long logStart, long nextOffset,
                 Instant lastCreatedAt, DeliveryRule rule, boolean registered, boolean hasCursor, boolean locked, long nextRead,
                 long ripeEnd, @Nullable Instant ripeAt, @Nullable Instant quietAt, boolean conflation, boolean isAging,
                 @Nullable Lease lease, @Nullable Instant notBefore, @Nullable Long attemptOffset, int attemptCount, int failures,
                 long largestMessage, @Nullable Measured measured, @Nullable List<Long> notForGroup, @Nullable DeliveryCap cap,
                 @Nullable String limitValue, @Nullable Sharing sharing, @Nullable MatchWindow window) {
    /** What a message needs besides its payload and its transactionId. */
    public static final int BYTES_PER_MESSAGE = 512;
    /** How many of the next messages are looked at, where some of them are for one group alone. */
    public static final long LOOK_AHEAD = 1000;

    /** How many of the next messages fit into one claim, and their bytes. */
    record Measured(long messages, long bytes) {
    }

    Candidate with(MatchWindow scanned) {
        return new Candidate(partitionId, partition, queueId, queue, namespace, task, tenant, logStart, nextOffset, lastCreatedAt, rule,
            registered, hasCursor, locked, nextRead, ripeEnd, ripeAt, quietAt, conflation, isAging, lease, notBefore, attemptOffset,
            attemptCount, failures, largestMessage, measured, notForGroup, cap, limitValue, sharing, scanned);
    }

    /** Null if the queue has none. */
    public @Nullable Limits limits() {
        return rule.limits();
    }

    /** The stored form of the group's filter; null without one. */
    public @Nullable String filter() {
        return window == null ? null : window.filter();
    }

    public FilteredPartition filteredFor(String group) {
        return new FilteredPartition(tenant, queueId, queue, partitionId, partition, group, Objects.requireNonNull(filter()));
    }

    /** The first stored offset that the group has not read. */
    public long next() {
        return Math.max(nextRead, logStart);
    }

    /** Whether the group has yet to settle a message, or to find out that its filter leaves that out. */
    public boolean hasBacklog() {
        return firstForGroup(next()) < nextOffset;
    }

    /** Behind the newest message that a conflating group may get. */
    long newestEnd() {
        return Math.min(ripeEnd, endForGroup(next(), firstForGroup(next())));
    }

    /** The end of the delay of a retry or of a reservation; null without one, and if retention has removed its message. */
    @Nullable Instant delayedUntil() {
        return nextRead < logStart ? null : notBefore;
    }

    /** Whether a lease, the delay of a retry or a reservation keeps the cursor where it is. */
    public boolean isHeldAt(Instant now) {
        Instant delayed = delayedUntil();
        return lease != null && lease.isLive(now) || delayed != null && delayed.isAfter(now);
    }

    /** How often the group has got this message at least, as far as its cursor knows. */
    int deliveries(long offset) {
        if (attemptOffset != null && attemptOffset == offset) {
            return attemptCount;
        }
        return lease != null && lease.start() <= offset && offset <= lease.end() ? 1 : 0;
    }

    /**
     * The failures that count for a claim that starts here. If one call has completed a message and failed the next, no claim has started
     * at the failed one yet.
     */
    int failuresAt(long offset) {
        return offset == nextRead || (attemptOffset != null && attemptOffset == offset) ? failures : 0;
    }

    /** What its next messages count for when the group gets them. The queue has limits. */
    public Limits.Key limitKey(String group) {
        return Objects.requireNonNull(limits()).key(queueId, partition, limitValue, group);
    }

    /** The next offset that is for the group; that after the last one looked at if none is. */
    long firstForGroup(long next) {
        long first = next;
        while (notForGroup != null && notForGroup.contains(first)) {
            first++;
        }
        return first;
    }

    /** The end of the messages from there on that are all for the group, as far as it was looked at. */
    long endForGroup(long next, long start) {
        return notForGroup == null ? nextOffset
            : notForGroup.stream().filter(offset -> offset > start).findFirst().orElse(Math.min(nextOffset, next + LOOK_AHEAD));
    }

    /** The most bytes that so many of the next messages may have. */
    long bytes(long messages) {
        long most = (largestMessage + BYTES_PER_MESSAGE) * messages;
        return measured == null || measured.messages() == 0 || conflation ? most : Math.min(most, measured.bytes());
    }
}
