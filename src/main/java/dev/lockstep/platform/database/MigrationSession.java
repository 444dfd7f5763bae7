package dev.lockstep.platform.database;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;

/**
 * A transaction for the parts of a migration that are no script. Like a script, it runs outside JTA for as long as it needs, waits 10
 * seconds for a table, and takes turns with other nodes that start.
 */
@NullMarked
final class MigrationSession {
    private static final String BEGIN = TimeLimits.LIFT + """
        ;
        select pg_advisory_xact_lock(hashtext('lockstep'), hashtext('migration'));
        set local lock_timeout = '10s'""";

    private final Connection connection;

    /** Joins the transaction of a script. */
    MigrationSession(Connection connection) {
        this.connection = connection;
    }

    /** Commits all of the work or none. */
    static void run(DataSource database, Consumer<MigrationSession> work) {
        call(database, session -> {
            work.accept(session);
            return session;
        });
    }

    /** Commits all of the work or none. */
    static <T> T call(DataSource database, Function<MigrationSession, T> work) {
        try (Connection connection = database.getConnection()) {
            int networkTimeout = connection.getNetworkTimeout();
            Ending ending = () -> {
                connection.rollback();
                connection.setAutoCommit(true);
                connection.setNetworkTimeout(Runnable::run, networkTimeout);
            };
            connection.setAutoCommit(false);
            try (ending) {
                connection.setNetworkTimeout(Runnable::run, 0);
                MigrationSession session = new MigrationSession(connection);
                session.execute(IsolationLevel.SET + ";" + BEGIN);
                T result = work.apply(session);
                connection.commit();
                return result;
            }
        } catch (SQLException e) {
            throw new DatabaseException(e);
        }
    }

    /** Leaves the connection as the pool gave it. Its failure does not hide that of the work. */
    private interface Ending extends AutoCloseable {
        @Override
        void close() throws SQLException;
    }

    void execute(String sql) {
        try (Statement statement = connection.createStatement()) {
            statement.execute(sql);
        } catch (SQLException e) {
            throw new DatabaseException(e);
        }
    }

    /** Whether the query finds a row. */
    boolean finds(String query, Object... values) {
        return !texts("select 1 where exists (" + query + ")", values).isEmpty();
    }

    /** The first column of a query. */
    List<String> texts(String query, Object... values) {
        return rows(query, values).stream().map(row -> row.getFirst()).toList();
    }

    List<List<String>> rows(String query, Object... values) {
        try (PreparedStatement statement = connection.prepareStatement(query)) {
            for (int i = 0; i < values.length; i++) {
                statement.setObject(i + 1, values[i]);
            }
            List<List<String>> texts = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery()) {
                while (rows.next()) {
                    List<String> row = new ArrayList<>();
                    for (int column = 1; column <= rows.getMetaData().getColumnCount(); column++) {
                        row.add(rows.getString(column));
                    }
                    texts.add(row);
                }
            }
            return texts;
        } catch (SQLException e) {
            throw new DatabaseException(e);
        }
    }
}
