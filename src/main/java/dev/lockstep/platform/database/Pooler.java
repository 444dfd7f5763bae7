package dev.lockstep.platform.database;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Set;
import java.util.UUID;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.postgresql.PGConnection;
import org.postgresql.PGStatement;

/** Finds out what a connection pooler such as PgBouncer does with logins, sessions and prepared statements. */
@NullMarked
public final class Pooler {
    private static final String OWN_NAME = "select name from pg_prepared_statements where statement = current_query()";
    private static final String NAME_IS_TAKEN = "42P05";
    /** A protocol violation, and a feature that is not supported. */
    private static final Set<String> REFUSALS = Set.of("08P01", "0A000");
    /** A busy pool may return the same session by chance. */
    private static final int PROBES = 10;

    private Pooler() {
    }

    /** Whether a login failed because of the startup parameter {@code options}. */
    static boolean refusedOptions(Throwable failure) {
        return failure instanceof SQLException e && REFUSALS.contains(String.valueOf(e.getSQLState()))
            && String.valueOf(e.getMessage()).contains("options");
    }

    /** Whether the connection leads to a proxy, which reports a process id of its own. */
    static boolean serves(Connection connection) throws SQLException {
        return connection.unwrap(PGConnection.class).getBackendPID() != sessionOf(connection);
    }

    /** Whether a pooler gives a session to other clients between transactions. Behind any pooler, this takes two connections. */
    public static boolean sharesSessions(DataSource database) throws SQLException {
        try (Connection first = database.getConnection()) {
            return serves(first) && sharesSessionOf(first, database);
        }
    }

    private static boolean sharesSessionOf(Connection first, DataSource database) throws SQLException {
        try (Connection second = database.getConnection()) {
            int session = sessionOf(first);
            for (int i = 0; i < PROBES; i++) {
                if (sessionOf(second) == session || sessionOf(first) != session) {
                    return true;
                }
            }
            return false;
        }
    }

    private static int sessionOf(Connection connection) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery("select pg_backend_pid() as pid")) {
            row.next();
            return row.getInt("pid");
        }
    }

    /**
     * Whether the driver prepares statements, and a pooler would lose them: it passes them on to a session that the connection does not
     * keep. The connection must be outside a transaction.
     */
    static boolean losesStatements(Connection connection, DataSource database) throws SQLException {
        return serves(connection) && connection.unwrap(PGConnection.class).getPrepareThreshold() != 0 && passesStatementsOn(connection)
            && sharesSessionOf(connection, database);
    }

    /** A pooler renames the statements that it keeps. One that it has only passed on must not stay in a session that others get. */
    private static boolean passesStatementsOn(Connection connection) throws SQLException {
        // a new text each time, because the driver takes an earlier one for still prepared
        String query = OWN_NAME + " -- " + UUID.randomUUID();
        try (Statement session = connection.createStatement(); PreparedStatement probe = connection.prepareStatement(query)) {
            probe.unwrap(PGStatement.class).setPrepareThreshold(1);
            session.execute("begin");
            try (ResultSet row = probe.executeQuery()) {
                String name = row.next() ? row.getString("name") : "";
                boolean hasTheDriversName = name.matches("S_\\d+");
                if (hasTheDriversName) {
                    session.execute("deallocate \"" + name + "\"");
                }
                return hasTheDriversName;
            } catch (SQLException e) {
                if (!NAME_IS_TAKEN.equals(e.getSQLState())) {
                    throw e;
                }
                return true;
            } finally {
                session.execute("rollback");
            }
        }
    }
}
