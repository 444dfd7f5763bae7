package dev.lockstep.step;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/**
 * Overrides the statement timeout for an application's own statements on {@code jdbc/lockstep}, which is 29 seconds by default. In a JTA
 * transaction it also applies to JPA, because the transaction has one connection.
 *
 * <pre>{@code
 * try (Connection connection = dataSource.getConnection(); var limit = StatementLimit.set(connection, Duration.ofMinutes(4))) {
 *     entities.createNativeQuery("refresh materialized view sales").executeUpdate();
 * }
 * }</pre>
 */
@NullMarked
public final class StatementLimit implements AutoCloseable {
    /** The driver waits longer than the database, so that the database can say why it ended a statement. */
    private static final int RESPONSE_MILLIS = 1000;
    private static final String TRANSACTION_HAS_FAILED = "25P02";

    private final Connection connection;
    private final int networkBefore;
    private final String limitBefore;

    private StatementLimit(Connection connection, int millis) throws SQLException {
        this.connection = connection;
        this.networkBefore = connection.getNetworkTimeout();
        this.limitBefore = exchange(connection, Integer.toString(millis));
        connection.setNetworkTimeout(Runnable::run, millis + RESPONSE_MILLIS);
    }

    /**
     * Sets the limit until {@link #close}, which must come before the connection is closed and before its transaction ends.
     *
     * @param limit from a second to a day
     */
    public static StatementLimit set(Connection connection, Duration limit) throws SQLException {
        if (limit.compareTo(Duration.ofSeconds(1)) < 0 || limit.compareTo(Duration.ofDays(1)) > 0) {
            throw new IllegalArgumentException("the limit of statements is from a second to a day, not " + limit);
        }
        return new StatementLimit(connection, (int) limit.toMillis());
    }

    /** Restores the previous timeout. */
    @Override
    public void close() throws SQLException {
        connection.setNetworkTimeout(Runnable::run, networkBefore);
        try {
            exchange(connection, limitBefore);
        } catch (SQLException e) {
            // the rollback of a failed transaction restores it
            if (!TRANSACTION_HAS_FAILED.equals(e.getSQLState())) {
                throw e;
            }
        }
    }

    private static String exchange(Connection connection, String limit) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(
                "select current_setting('statement_timeout'), set_config('statement_timeout', ?, ?)")) {
            statement.setString(1, limit);
            statement.setBoolean(2, !connection.getAutoCommit());
            try (ResultSet row = statement.executeQuery()) {
                row.next();
                return row.getString(1);
            }
        }
    }
}
