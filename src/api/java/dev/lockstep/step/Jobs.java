package dev.lockstep.step;

import org.jspecify.annotations.NullMarked;

/**
 * Reads the status of jobs, and cancels them. A job is a message, named by its queue, its partition and its transactionId. If several
 * messages have that name, it means the one that was pushed last. Get an instance from {@link Lockstep#jobs}.
 *
 * <p>Each call commits by itself. It does not join the caller's transaction, and does not see what that transaction has pushed.
 *
 * <p>In the server, a call inside a transaction that has used the database needs a second connection of the pool. A burst of such calls
 * can exhaust the pool: call outside the transaction, or allow two connections for each request.
 *
 * <p>In the server, the calls work for the default tenant. They throw a {@link StepRefusedException} for a malformed name, and a
 * {@link StepFailedException} if the job cannot be reached now. Those of the client throw its {@code CallFailedException}, or an
 * {@link IllegalArgumentException} for a name that cannot be sent.
 */
@NullMarked
public interface Jobs {

    /** The status of a job that was pushed without a partition. */
    JobStatus status(String queue, String transactionId);

    /** The status of a job in a partition. */
    JobStatus status(String queue, String partition, String transactionId);

    /** Cancels a job that was pushed without a partition. */
    Cancellation cancel(String queue, String transactionId);

    /**
     * Cancels a job that is delayed, waiting or retrying. The call waits for the transactions that hold the job or its partition. So do not
     * call it in a transaction that has pushed to that partition, or that handles a message of it in order.
     */
    Cancellation cancel(String queue, String partition, String transactionId);
}
