package dev.lockstep.client;

import dev.lockstep.client.internal.SqlStates;
import java.sql.SQLTransientException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Thrown when a push in SQL is rejected because its queue has reached its {@code maxBacklog}, or the storage is full. The transaction is
 * aborted. Retry it later.
 */
@NullMarked
public class SqlQueueFullException extends SQLTransientException {
    private static final long serialVersionUID = 1;

    /** Creates the exception. The constructor is public so that test doubles can throw it. */
    public SqlQueueFullException(String message, @Nullable Throwable cause) {
        super(message, SqlStates.QUEUE_FULL, cause);
    }
}
