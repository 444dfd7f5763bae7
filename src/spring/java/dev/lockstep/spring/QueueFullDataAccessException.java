package dev.lockstep.spring;

import java.sql.SQLException;
import org.jspecify.annotations.NullMarked;
import org.springframework.jdbc.UncategorizedSQLException;

/** Thrown when a queue has reached its {@code maxBacklog}, or the storage is full. The transaction cannot commit; retry it later. */
@NullMarked
public final class QueueFullDataAccessException extends UncategorizedSQLException {
    private static final long serialVersionUID = 1;

    /** Wraps the database's refusal of a push. */
    public QueueFullDataAccessException(SQLException refusal) {
        super("push", null, refusal);
    }
}
