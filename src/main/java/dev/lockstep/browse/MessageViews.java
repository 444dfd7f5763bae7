package dev.lockstep.browse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.lockstep.browse.PartitionViews.LastError;
import dev.lockstep.platform.rest.Page;
import dev.lockstep.queue.QueueOptions;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What responses show of stored messages. */
@NullMarked
public final class MessageViews {
    private MessageViews() {
    }

    /**
     * A page of messages, the newest first.
     *
     * @param total of this page
     * @param mode of the partitions that were looked at
     * @param states of each message over all groups, filters considered; absent unless they were asked for
     */
    public record MessageList(List<MessageView> messages, int total, Page pagination, Readers mode,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<DeliveryStatus.State> states) {
        MessageList with(@Nullable List<DeliveryStatus.State> ofMessages) {
            return new MessageList(messages, total, pagination, mode, ofMessages);
        }
    }

    /**
     * A message as it is browsed.
     *
     * @param data the payload as JSON text, shown under both its names; null when the messages before it in a list filled the response
     * @param payloadAvailable whether the payload is in the response
     * @param queueStatus for queue mode alone, null when queue mode does not read the partition
     * @param leaseExpiresAt of the live lease that covers it and ends last, null without one
     * @param segment where it is stored: by itself, at its offset
     * @param onlyGroup the one group that gets it, because its dead letter was replayed for that group; null if all groups get it
     */
    public record MessageView(UUID id, String transactionId, String txnHash, @JsonRawValue @Nullable String data, @Nullable UUID traceId,
            @Nullable String producerSub, String createdAt, long offset, String queue, String partition, String partitionId, String status,
            @Nullable String queueStatus, BusStatus busStatus, String queuePath, String namespace, String task, long queuePriority,
            boolean payloadAvailable, @Nullable String leaseExpiresAt, boolean isEncrypted, StoredAt segment, @Nullable String onlyGroup,
            @JsonInclude(JsonInclude.Include.NON_NULL) @JsonRawValue @Nullable String headers,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Integer priority,
            @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable String expiresAt) {
        /** {@code data} under its other name. */
        @JsonProperty
        @JsonRawValue
        public @Nullable String payload() {
            return data;
        }
    }

    /** @param consumedBy named groups that have settled the message, of {@code totalGroups} that read its partition */
    public record BusStatus(int consumedBy, int totalGroups) {
    }

    public record StoredAt(long seq, int frameIdx) {
    }

    /**
     * Who reads the partitions: queue mode, named groups, both or none.
     *
     * @param busGroupsCount named groups
     */
    public record Readers(boolean hasQueueMode, int busGroupsCount, String type) {
        static Readers of(boolean hasQueueMode, int namedGroups) {
            if (namedGroups == 0) {
                return new Readers(hasQueueMode, 0, hasQueueMode ? "queue" : "none");
            }
            return new Readers(hasQueueMode, namedGroups, hasQueueMode ? "hybrid" : "bus");
        }
    }

    /**
     * A message and what its groups have done with it.
     *
     * @param errorMessage of its newest dead letter, null without one
     * @param errorDetail the first frames of the exception that made it a dead letter, null without one
     * @param retryCount of its newest dead letter, 0 without one
     * @param copies the other messages of the partition with its transactionId, in their order; at most 100
     * @param standings of all groups of the queue, also of those without a position on the partition
     * @param truncated whether {@code standings} and {@code consumerGroups} leave groups out
     */
    public record MessageDetail(@JsonUnwrapped MessageView message, @Nullable String errorMessage, @Nullable String errorDetail,
            long retryCount, @Nullable QueueOptions queueConfig, Readers mode, List<GroupProgress> consumerGroups, List<Copy> copies,
        List<DeliveryStatus> standings, boolean truncated) {
    }

    /**
     * A group with a cursor on the message's partition.
     *
     * @param leaseExpiresAt of the lease that covers the message, null without a live one
     * @param lastError why the group's last attempt failed, null if none has or the message is settled
     * @param deadLetter null if the message is no dead letter of the group
     * @param deliveries how often a work queue has delivered it; null unless it is handed out and not settled
     * @param nextAttemptAt when a work queue may deliver it again; null if it may now
     */
    public record GroupProgress(String name, long committed, boolean consumed, @Nullable String leaseExpiresAt,
            @Nullable LastError lastError, @Nullable GivenUp deadLetter, @Nullable Integer deliveries, @Nullable String nextAttemptAt) {
    }

    /**
     * Why a group is past a message that it has not settled.
     *
     * @param id of the dead letter
     * @param error of the last attempt
     * @param skipReason why an operator skipped the message, empty if nobody said; null if the group gave it up
     */
    public record GivenUp(UUID id, @Nullable String error, @Nullable String skipReason, long retryCount, String at) {
        static @Nullable GivenUp of(UUID id, @Nullable String error, @Nullable String skipReason, long retryCount, @Nullable String at) {
            return at == null ? null : new GivenUp(id, error, skipReason, retryCount, at);
        }
    }

    /**
     * Another message with the same transactionId.
     *
     * @param onlyGroup the group whose dead letter was replayed; null if a client pushed the transactionId again after the dedup window
     */
    public record Copy(long offset, @Nullable String onlyGroup, String createdAt) {
    }
}
