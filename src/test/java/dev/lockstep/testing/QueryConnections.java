package dev.lockstep.testing;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Deque;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedDeque;
import org.postgresql.PGConnection;

/** Keeps connections to a database from one query to the next. Tests poll, and a new connection costs ten times as much as a query. */
final class QueryConnections {
    private static final int ANSWER_SECONDS = 5;
    private static final Map<String, Deque<Connection>> IDLE = new ConcurrentHashMap<>();

    private QueryConnections() {}

    /** A kept connection, unless all are in use or a test has killed it. */
    static Connection take(TestDatabase database) throws SQLException {
        Connection kept = idle(database).poll();
        if (kept != null && kept.isValid(ANSWER_SECONDS)) {
            return kept;
        }
        close(kept);
        Connection fresh = database.open();
        // the driver would turn to binary values, some of which it shows as other texts
        fresh.unwrap(PGConnection.class).setPrepareThreshold(0);
        return fresh;
    }

    /** Ends what a session keeps, such as its locks and settings. */
    static void giveBack(TestDatabase database, Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement()) {
            statement.execute("discard all");
        } catch (SQLException killed) {
            connection.close();
            return;
        }
        idle(database).push(connection);
    }

    private static Deque<Connection> idle(TestDatabase database) {
        return IDLE.computeIfAbsent(database.url(), url -> new ConcurrentLinkedDeque<>());
    }

    private static void close(Connection connection) throws SQLException {
        if (connection != null) {
            connection.close();
        }
    }
}
