package dev.lockstep.hold;

import dev.lockstep.internal.SqlEffect;
import dev.lockstep.platform.database.ConnectionActivity;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Finds out whether a message has run only plain statements, which leave no setting behind. Lockstep sees only the SQL that goes through
 * the handler's context, so any other use of the connection is suspect.
 */
@NullMarked
public final class StatementWatch {
    private final ConnectionActivity connection;
    private boolean isPlain;

    public StatementWatch(ConnectionActivity connection) {
        this.connection = connection;
    }

    public void beginMessage() {
        isPlain = true;
        connection.mark();
    }

    /** Runs a statement of the handler's context. */
    public <T> T run(String sql, Supplier<T> statement) {
        isPlain = wasPlain() && SqlEffect.of(sql) == SqlEffect.NONE;
        T result = statement.get();
        connection.mark();
        return result;
    }

    public boolean wasPlain() {
        return isPlain && !connection.wasUsedSinceMark();
    }
}
