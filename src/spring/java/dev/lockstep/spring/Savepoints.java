package dev.lockstep.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.NullMarked;

/** Savepoints in plain SQL, because some pools miss an open transaction after those of JDBC. */
@NullMarked
final class Savepoints {
    private Savepoints() {
    }

    static void set(Connection connection, String name) throws SQLException {
        execute(connection, "savepoint " + name);
    }

    static void release(Connection connection, String name) throws SQLException {
        execute(connection, "release savepoint " + name);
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
