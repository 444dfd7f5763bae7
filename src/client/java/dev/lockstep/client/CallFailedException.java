package dev.lockstep.client;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A call other than a step was refused, or had no success within the client's patience. It is safe to repeat it. */
@NullMarked
public class CallFailedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int status;
    private final String code;

    /** For the client, and for what replaces it in tests. */
    public CallFailedException(int status, String code, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.status = status;
        this.code = code;
    }

    /** The HTTP status; 0 without a response. */
    public int status() {
        return status;
    }

    /** The server's code, such as {@code bad_request}; otherwise {@code unreachable}, {@code interrupted} or {@code http_<status>}. */
    public String code() {
        return code;
    }
}
