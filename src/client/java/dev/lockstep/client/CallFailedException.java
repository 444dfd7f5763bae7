package dev.lockstep.client;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Thrown when a call other than a step is rejected, or still fails at the end of the client's retry period. The call is safe to retry. */
@NullMarked
public class CallFailedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int status;
    private final String code;

    /** Creates the exception. The constructor is public so that test doubles can throw it. */
    public CallFailedException(int status, String code, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.status = status;
        this.code = code;
    }

    /** The HTTP status; 0 without a response. */
    public int status() {
        return status;
    }

    /**
     * The server's code, such as {@code bad_request}; otherwise {@code unreachable}, {@code interrupted}, {@code unsupported} or
     * {@code http_<status>}.
     */
    public String code() {
        return code;
    }
}
