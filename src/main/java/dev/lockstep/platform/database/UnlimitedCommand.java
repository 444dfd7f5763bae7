package dev.lockstep.platform.database;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.NullMarked;

/**
 * Runs SQL without time limits that PostgreSQL refuses in a transaction, so that {@code set local} is of no use. The limits are lifted and
 * restored in the command's own round trip, for which a pooler keeps the session. An error would skip the restoring, so it ends a pooled
 * session, which no other client then gets.
 */
@NullMarked
final class UnlimitedCommand {
    private static final String RESTORING = """
        select string_agg(format('set %s to %s', name, case source when 'session' then quote_literal(setting) else 'default' end), ';')
        from\s""" + TimeLimits.SETTINGS + " or name = 'exit_on_error'";
    private static final String ROUND_TRIP =
        "begin; set exit_on_error = ${isPooled};" + TimeLimits.LIFT_FOR_SESSION + "; commit;${command};${restoring}";

    private UnlimitedCommand() {
    }

    /** The statement's connection must be outside a transaction. */
    static void execute(Statement statement, String command) throws SQLException {
        Connection connection = statement.getConnection();
        boolean isPooled = Pooler.serves(connection);
        String restoring = restoring(statement);
        int networkTimeout = connection.getNetworkTimeout();
        try {
            connection.setNetworkTimeout(Runnable::run, 0);
            statement.execute(Sql.of(ROUND_TRIP)
                .with("isPooled", String.valueOf(isPooled))
                .with("command", command)
                .with("restoring", restoring)
                .text());
            connection.setNetworkTimeout(Runnable::run, networkTimeout);
        } catch (SQLException failure) {
            try {
                connection.setNetworkTimeout(Runnable::run, networkTimeout);
                statement.execute("rollback;" + restoring);
            } catch (SQLException closed) {
                failure.addSuppressed(closed);
            }
            throw failure;
        }
    }

    private static String restoring(Statement statement) throws SQLException {
        try (ResultSet row = statement.executeQuery(RESTORING)) {
            row.next();
            return row.getString(1);
        }
    }
}
