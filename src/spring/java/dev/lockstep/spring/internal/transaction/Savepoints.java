package dev.lockstep.spring.internal.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.NullMarked;

/** Sets savepoints in plain SQL, because some pools lose track of an open transaction after JDBC's savepoint methods. */
@NullMarked
final class Savepoints {
    private static final String BEFORE_RELEASE = "lockstep_release";

    private Savepoints() {
    }

    static void set(Connection connection, String name) throws SQLException {
        execute(connection, "savepoint " + name);
    }

    static void release(Connection connection, String name) throws SQLException {
        execute(connection, "release savepoint " + name);
    }

    /** The application may have ended the transaction of the savepoint, and its next one must not be aborted. */
    static void releaseIfPresent(Connection connection, String name) throws SQLException {
        try {
            execute(connection, "savepoint " + BEFORE_RELEASE + "; release savepoint " + name);
        } catch (SQLException isGone) {
            rollBackTo(connection, BEFORE_RELEASE);
        }
    }

    static void rollBackTo(Connection connection, String name) throws SQLException {
        execute(connection, "rollback to savepoint " + name);
    }

    private static void execute(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
