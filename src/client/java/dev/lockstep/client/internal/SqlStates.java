package dev.lockstep.client.internal;

import dev.lockstep.internal.Causes;
import java.sql.SQLException;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Finds the database's report in a failure, however a framework has wrapped it. */
@NullMarked
public final class SqlStates {
    /** A push has met the backlog limit of its queue. */
    public static final String QUEUE_FULL = "LK003";

    private SqlStates() {
    }

    /** @param states a regular expression for SQLSTATEs */
    public static boolean hasState(Throwable thrown, String states) {
        return Causes.of(thrown)
            .anyMatch(cause -> cause instanceof SQLException sql && Objects.toString(sql.getSQLState()).matches(states));
    }
}
