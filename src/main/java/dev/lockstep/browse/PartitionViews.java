package dev.lockstep.browse;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.lockstep.platform.security.QuotesValues;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What responses show of a partition and its groups. */
@NullMarked
public final class PartitionViews {
    private PartitionViews() {
    }

    /**
     * A partition as its slowest group sees it.
     *
     * @param pending neither settled nor leased
     * @param processing leased
     * @param retrying those of the pending ones that wait for another attempt
     * @param lagSeconds age of the first unsettled message, null when all are settled
     */
    public record PartitionBacklog(String queue, String partition, String partitionId, long pending, long processing,
            @Nullable Long lagSeconds, long retrying) {
    }

    /**
     * A partition with everybody who reads it.
     *
     * @param logStart the first offset that retention has left
     * @param lastPushedAt null before the first push
     * @param truncated whether {@code groups} leaves out some with smaller backlogs
     * @param excluded by filtered group, the offsets near the slowest position that it does not get; absent unless it was asked for
     * @param dead the same for the offsets that a group has given up
     */
    public record PartitionView(String partitionId, String queue, String partition, long logStart, long nextOffset,
            @Nullable String lastPushedAt, List<GroupView> groups, boolean truncated,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Map<String, List<Long>> excluded,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Map<String, List<Long>> dead) {
        PartitionView with(@Nullable Map<String, List<Long>> notFor, @Nullable Map<String, List<Long>> givenUp) {
            return new PartitionView(partitionId, queue, partition, logStart, nextOffset, lastPushedAt, groups, truncated, notFor, givenUp);
        }
    }

    /** What a group does with its next message. */
    enum State {
        /** No message waits for the group. */
        IDLE,
        READY,
        LEASED,
        /** It has failed and is delivered again, at once or at a known time. */
        RETRYING,
        /** Its queue delays it. */
        DELAYED,
        /** The limits of its queue allow nothing more at the moment. */
        LIMITED,
        /** An operator has paused it. */
        PAUSED;

        /** The name clients see. */
        String wireName() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * Where a group stands on a partition.
     *
     * @param state of {@link State}
     * @param position the next offset that it reads
     * @param waiting messages that it has not settled, the leased ones included
     * @param deadLetterOffsets where its dead letters were, the newest first; at most 200
     * @param deliveries how often the next message was delivered; more than the attempt if consumers let their leases expire
     * @param attempt how often the group has failed, and the running attempt
     * @param attempts how many of them the queue allows until the message is a dead letter
     * @param expired how often the next message was delivered alone and its lease expired
     * @param maxDeliveries how often this may happen until the message is a dead letter, 0 for any number
     * @param nextAttemptAt when the next message may be delivered, null if it may be now
     * @param settledAt when it settled a message last, null if never
     * @param blockedBy the next message, null if there is none or the group reads in no order
     * @param work null if the group reads in order
     * @param leased those of the waiting messages that are leased
     * @param retrying those that wait for another attempt
     * @param where its filter; absent without one
     */
    public record GroupView(String consumerGroup, String state, long position, long waiting, long deadLetters,
            List<Long> deadLetterOffsets, @Nullable LeaseView lease, long deliveries, long attempt, long attempts, long expired,
            long maxDeliveries, @Nullable String nextAttemptAt, @Nullable String settledAt, @Nullable BlockingMessage blockedBy,
            @Nullable LastError lastError,
            @Nullable Work work, long leased, long retrying,
            @JsonInclude(JsonInclude.Include.NON_NULL) @QuotesValues @Nullable String where) {
    }

    /**
     * What a group has received from a work queue and not settled.
     *
     * @param retrying messages that will be delivered again
     * @param messages the oldest of both kinds
     */
    public record Work(long leased, long retrying, List<OpenView> messages) {
    }

    /**
     * A message that is leased, or waits for a retry.
     *
     * @param nextAttemptAt null if it is leased, or may be delivered now
     */
    public record OpenView(long offset, String transactionId, long deliveries, @Nullable String leaseExpiresAt,
            @Nullable String nextAttemptAt, @Nullable LastError lastError) {
    }

    /**
     * A live lease.
     *
     * @param from the first offset that is not settled under it
     */
    public record LeaseView(String leaseId, long from, long to, String since, String until) {
    }

    public record BlockingMessage(long offset, String transactionId, UUID messageId, String createdAt) {
    }

    /**
     * Why the last attempt failed.
     *
     * @param attempt how often the message had failed then
     * @param detail the first frames of a handler's exception, null for other consumers
     */
    public record LastError(String error, long offset, long attempt, String at, @Nullable String detail) {
        static @Nullable LastError of(@Nullable String error, long offset, long attempt, @Nullable String at, @Nullable String detail) {
            return at == null ? null : new LastError(error == null ? "no reason given" : error, offset, attempt, at, detail);
        }

        /** Returns the last error that a dead letter has stored. */
        public static LastError ofDeadLetter(String error, long offset, long retries, String at) {
            return new LastError(error, offset, retries + 1, at, null);
        }
    }
}
