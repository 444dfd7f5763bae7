package dev.lockstep.platform.error;

import jakarta.ejb.ApplicationException;

/**
 * Refuses a request that has changed nothing. The client gets the message, so it must say what was wrong and where, and must not contain
 * SQL. A transaction that it passes through rolls back.
 */
@ApplicationException(rollback = true)
public class Refusal extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final ErrorCode code;

    public Refusal(ErrorCode code, String message) {
        super(message, null, false, false);
        this.code = code;
    }

    /** Refuses with {@code bad_request} unless the condition holds. */
    public static void require(boolean holds, String otherwise) {
        if (!holds) {
            throw new Refusal(ErrorCode.BAD_REQUEST, otherwise);
        }
    }

    public ErrorCode code() {
        return code;
    }
}
