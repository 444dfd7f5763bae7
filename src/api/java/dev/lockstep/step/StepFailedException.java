package dev.lockstep.step;

import jakarta.ejb.ApplicationException;

/**
 * The step was not applied because the database, or the connection to it, failed. A transaction that the step joined is marked for
 * rollback.
 */
@ApplicationException(rollback = true)
public class StepFailedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final String code;
    private final boolean retryable;
    private final boolean outcomeUnknown;
    private final String idempotencyKey;

    /** For {@link Lockstep} only. */
    public StepFailedException(String code, String message, boolean retryable, boolean outcomeUnknown, Throwable cause) {
        this(code, message, retryable, outcomeUnknown, cause, null);
    }

    /** For {@link Lockstep} only. */
    public StepFailedException(String code, String message, boolean retryable, boolean outcomeUnknown, Throwable cause,
                               String idempotencyKey) {
        super(message, cause);
        this.idempotencyKey = idempotencyKey;
        this.code = code;
        this.retryable = retryable;
        this.outcomeUnknown = outcomeUnknown;
    }

    /** The code that the HTTP route returns, such as {@code retry}, {@code timeout} or {@code overloaded}. */
    public String code() {
        return code;
    }

    /** Whether the same step may succeed in a new transaction. */
    public boolean isRetryable() {
        return retryable;
    }

    /**
     * Whether the step may have been committed: the connection was lost during its commit, and only the data can tell. Always false for a
     * step that joined a transaction, because the caller commits that one.
     */
    public boolean isOutcomeUnknown() {
        return outcomeUnknown;
    }

    /**
     * The key with which a client sent the step. The same step with this key is applied once, whatever became of this call. Null inside
     * the server, and for a step that only reads.
     */
    public String idempotencyKey() {
        return idempotencyKey;
    }
}
