package dev.lockstep.step;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The result of {@link Jobs#status}.
 *
 * @param dueAt when the delay ends; null unless the state is {@link State#DELAYED}
 * @param standings one for each consumer group; empty unless the message is stored in its partition or a group has its dead letter
 */
@NullMarked
public record JobStatus(JobStatus.State state, @Nullable Instant dueAt, List<JobStatus.Standing> standings) {

    public JobStatus {
        standings = List.copyOf(standings);
    }

    /** The state of a job is the first of these that applies. Groups that exclude the job, or started after it, do not count. */
    public enum State {
        /** The job was never pushed, or was cancelled, purged or removed by retention. Where retention removes it, it may be done. */
        ABSENT,
        /** Its delay has not passed. */
        DELAYED,
        /** A group has given it up, whether or not a dead letter is left. A replay into its partition continues it. */
        DEAD,
        /** A group has leased or prefetched it. On an ordered partition, a job in a handler's transaction may show as waiting. */
        RUNNING,
        /** A group has failed it, and will get it again. */
        RETRYING,
        /** A group has still to get it, or no group wants it yet. */
        WAITING,
        /** All groups that wanted it are done with it. */
        SETTLED
    }

    /** The state of a job in one consumer group. */
    public enum GroupState {
        DEAD,
        RUNNING,
        RETRYING,
        WAITING,
        SETTLED,
        /** The group started after the job was pushed. */
        EARLIER,
        /** The group's filter does not match the job, or it was replayed for another group. */
        EXCLUDED
    }

    /**
     * What one consumer group does with a job.
     *
     * @param consumerGroup {@link Ack#QUEUE_MODE} for the consumers without a group
     * @param deliveries how often the group has received the job; 0 once it is done with it
     * @param leaseExpiresAt null unless the job is running
     * @param nextAttemptAt before which the job is not delivered; null if no time holds it back
     * @param lastError of the last failed attempt; null without one, and once the group is done with the job and has no dead letter of it
     */
    public record Standing(String consumerGroup, GroupState state, long deliveries, @Nullable Instant leaseExpiresAt,
                           @Nullable Instant nextAttemptAt, @Nullable String lastError) {
    }
}
