package dev.lockstep.jobs;

import dev.lockstep.browse.DeliveryStatus;
import dev.lockstep.browse.DeliveryStatus.State;
import dev.lockstep.cursor.CursorState;
import dev.lockstep.step.Cancellation;
import dev.lockstep.step.JobStatus;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Decides the state of a job from the standings of its groups, whether it can be cancelled, and what that does to their cursors.
 *
 * @param deliveries of each of its stored messages in each group
 */
@NullMarked
record JobDecision(Job job, List<DeliveryStatus> deliveries, List<GroupStanding> groups) {

    /**
     * What a cancellation does to the cursor of a group that has not settled a message of the job. Keep the constants sorted from the
     * largest change to the smallest: if the job has several messages, only the first change that applies is made.
     */
    enum CursorChange {
        /** The job is the group's next message. The cursor moves over it, and forgets its lease, failures and back-off. */
        PASS,
        /** The job has failed behind other messages of a batch, which inherit neither its failures nor its back-off. */
        FORGIVE,
        /** An expired lease includes the job. A handler could still resume that lease. */
        END_LEASE,
        /** If the job was given back behind other messages of a batch, its delay ends. */
        END_OWN_DELAY,
        NONE
    }

    static JobDecision of(Job job, List<DeliveryStatus> deliveries) {
        return new JobDecision(job, deliveries, job instanceof Job.Appended found ? GroupStanding.ofAll(found, deliveries) : List.of());
    }

    JobView view() {
        if (job instanceof Job.Delayed delayed && !delayed.isDue()) {
            return new JobView(JobStatus.State.DELAYED, delayed.dueAt(), List.of());
        }
        return new JobView(state(), null, groups.stream().map(GroupStanding::status).toList());
    }

    private JobStatus.State state() {
        if (job instanceof Job.Absent) {
            return JobStatus.State.ABSENT;
        }
        if (isDead()) {
            return JobStatus.State.DEAD;
        }
        if (has(State.RUNNING)) {
            return JobStatus.State.RUNNING;
        }
        if (has(State.RETRYING)) {
            return JobStatus.State.RETRYING;
        }
        return has(State.SETTLED) && !has(State.WAITING) ? JobStatus.State.SETTLED : JobStatus.State.WAITING;
    }

    Cancellation outcome(Removal removal) {
        if (job instanceof Job.Absent) {
            return Cancellation.ABSENT;
        }
        if (!(removal instanceof Removal.Abort) && !running().isEmpty()) {
            return Cancellation.RUNNING;
        }
        if (isDead() || has(State.SETTLED)) {
            return Cancellation.FINISHED;
        }
        return running().stream().anyMatch(JobDecision::leasesAnEarlierJob) ? Cancellation.RUNNING : Cancellation.CANCELLED;
    }

    List<DeliveryStatus> running() {
        return deliveries.stream().filter(one -> one.state() == State.RUNNING).toList();
    }

    private static boolean leasesAnEarlierJob(DeliveryStatus running) {
        return running.inOrder() && (running.conflation() || !running.next());
    }

    /** Whether the job is finished, and no consumer's transaction can change that outcome. */
    boolean isOver(Removal removal) {
        return outcome(removal) == Cancellation.FINISHED
            && (removal instanceof Removal.Abort || !isAwaited());
    }

    /** Whether some consumer group has not finished the job. */
    boolean isAwaited() {
        return deliveries.stream().anyMatch(one -> isAwaited(one));
    }

    static CursorChange change(DeliveryStatus standing, CursorState cursor) {
        CursorState.Lease lease = cursor.lease();
        if (!isAwaited(standing) || cursor.isShared() || (lease != null && lease.end() < standing.offset())) {
            return CursorChange.NONE;
        }
        if (standing.next()) {
            return CursorChange.PASS;
        }
        if (standing.lastError() != null) {
            return CursorChange.FORGIVE;
        }
        return lease == null ? CursorChange.END_OWN_DELAY : CursorChange.END_LEASE;
    }

    private static boolean isAwaited(DeliveryStatus standing) {
        return standing.state() == State.WAITING || standing.state() == State.RETRYING || standing.state() == State.RUNNING;
    }

    private boolean isDead() {
        return job instanceof Job.DeadLetter || groups.stream().anyMatch(group -> group.state() == State.DEAD);
    }

    private boolean has(State state) {
        return groups.stream().anyMatch(group -> group.status().state() == state);
    }
}
