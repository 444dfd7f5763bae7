package dev.lockstep.browse;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.lockstep.browse.PartitionViews.LastError;
import dev.lockstep.platform.security.QuotesValues;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a group does with a message.
 *
 * @param priority of the message, which counts only on a work queue
 * @param deliveries how often the group has received it; 0 once it is past it
 * @param leaseExpiresAt null unless it is running
 * @param nextAttemptAt before which it is not delivered; null if no time holds it back
 * @param expired whether its time to live has ended. Then the group does not get it any more
 * @param inOrder whether the group gets the messages of the partition in their order
 * @param next whether it is the first unsettled message of a partition that the group reads in order
 * @param conflation whether the group gets only the newest message of a partition
 * @param where the present filter of the group; null without one
 */
@NullMarked
public record DeliveryStatus(String consumerGroup, DeliveryStatus.State state, String partitionId, String partition, long offset,
    String transactionId, String createdAt, int priority, long deliveries, @Nullable String leaseExpiresAt, @Nullable String nextAttemptAt,
    @Nullable LastError lastError, boolean expired, boolean inOrder, boolean next, boolean conflation,
    @QuotesValues @Nullable String where) {

    /** The first of these that any group has is the state of the message as a whole. */
    public enum State {
        /** The group has given it up. */
        @JsonProperty("dead") DEAD,
        @JsonProperty("running") RUNNING,
        /** The group has received it, and will again. */
        @JsonProperty("retrying") RETRYING,
        @JsonProperty("waiting") WAITING,
        /** The group is past it: by an ack, or because its position was changed. */
        @JsonProperty("settled") SETTLED,
        /** The group began after it was pushed, and is past it. */
        @JsonProperty("earlier") EARLIER,
        /** The group's filter does not match it, it was replayed for another group, or it was cancelled. */
        @JsonProperty("excluded") EXCLUDED;

        /** A message or job with a dead letter counts as dead overall, even after a backward seek or the deletion of its group. */
        public State overall(boolean hasDeadLetter) {
            return hasDeadLetter ? DEAD : this;
        }
    }

    /**
     * Returns the status for a group that has a dead letter or a dead mark of the message. The message is dead, unless the group will get
     * it again.
     *
     * @param error the error of the dead letter
     */
    DeliveryStatus givenUp(@Nullable LastError error) {
        if (state == State.RUNNING || state == State.RETRYING || state == State.WAITING) {
            return this;
        }
        return new DeliveryStatus(consumerGroup, State.DEAD, partitionId, partition, offset, transactionId, createdAt, priority, 0,
            null, null, error, expired, inOrder, false, conflation, where);
    }

    /** Returns the status of a message that is running for the first time, without a lease. */
    public DeliveryStatus inFirstAttempt() {
        return new DeliveryStatus(consumerGroup, State.RUNNING, partitionId, partition, offset, transactionId, createdAt, priority, 1,
            null, null, null, expired, inOrder, true, conflation, where);
    }

    DeliveryStatus excluded() {
        return new DeliveryStatus(consumerGroup, State.EXCLUDED, partitionId, partition, offset, transactionId, createdAt, priority, 0,
            null, null, null, expired, inOrder, false, conflation, where);
    }
}
