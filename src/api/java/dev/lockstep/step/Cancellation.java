package dev.lockstep.step;

import org.jspecify.annotations.NullMarked;

/**
 * The outcome of {@link Jobs#abort} or {@link Jobs#cancel}, which returns the first of these that applies. Only {@link #CANCELLED} has
 * changed anything.
 */
@NullMarked
public enum Cancellation {
    /** There is no such job. See {@link JobStatus.State#ABSENT}. */
    ABSENT,
    /** A group has leased or prefetched the job. */
    RUNNING,
    /** A group has settled the job, or has given it up. */
    FINISHED,
    /** The job is never delivered again, and its transactionId is free. */
    CANCELLED
}
