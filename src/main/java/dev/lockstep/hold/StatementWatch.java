package dev.lockstep.hold;

import dev.lockstep.internal.SqlEffect;
import dev.lockstep.platform.database.ConnectionActivity;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Finds out whether a message has run only plain statements, which leave no setting behind. Lockstep sees only the SQL that goes through
 * the handler's context, so any other use of the connection is suspect.
 */
@NullMarked
public final class StatementWatch {
    private static final int MAX_REMEMBERED = 16;

    private final ConnectionActivity connection;
    /** Messages tend to repeat their statements. */
    private final Map<String, SqlEffect> effects = new HashMap<>();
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
        isPlain = wasPlain() && effectOf(sql) == SqlEffect.NONE;
        T result = statement.get();
        connection.mark();
        return result;
    }

    private SqlEffect effectOf(String sql) {
        return effects.size() < MAX_REMEMBERED ? effects.computeIfAbsent(sql, SqlEffect::of) : SqlEffect.of(sql);
    }

    public boolean wasPlain() {
        return isPlain && !connection.wasUsedSinceMark();
    }
}
