package dev.lockstep.client;

import java.sql.SQLTransientException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A push in SQL was refused because its queue has reached its {@code maxBacklog}, or the storage is full. The transaction is aborted.
 * Repeat it later.
 */
@NullMarked
public class SqlQueueFullException extends SQLTransientException {
    static final String STATE = "LK003";
    private static final long serialVersionUID = 1;

    /** For the client, and for what replaces it in tests. */
    public SqlQueueFullException(String message, @Nullable Throwable cause) {
        super(message, STATE, cause);
    }
}
