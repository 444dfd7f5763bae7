package dev.lockstep.spring.internal.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import org.jspecify.annotations.NullMarked;
import org.postgresql.core.BaseConnection;
import org.postgresql.core.TransactionState;
import org.springframework.util.ClassUtils;

/** The state of a connection's transaction in PostgreSQL. Its driver knows that without a round trip. */
@NullMarked
public enum ConnectionState {
    IDLE, OPEN, ABORTED;

    /** The SQLSTATE of each statement in an aborted transaction. */
    public static final String IN_ABORTED = "25P02";

    private static final boolean HAS_DRIVER = ClassUtils.isPresent("org.postgresql.core.BaseConnection",
        ConnectionState.class.getClassLoader());

    /** If the driver cannot be unwrapped, this runs a statement instead, and never returns {@code IDLE}. */
    public static ConnectionState of(Connection connection) throws SQLException {
        if (isOfDriver(connection)) {
            TransactionState state = connection.unwrap(BaseConnection.class).getTransactionState();
            return state == TransactionState.FAILED ? ABORTED : state == TransactionState.IDLE ? IDLE : OPEN;
        }
        try (Statement statement = connection.createStatement()) {
            statement.execute("select 1");
            return OPEN;
        }
    }

    /** Whether the connection is, or wraps, one of PostgreSQL's driver. */
    static boolean isOfDriver(Connection connection) throws SQLException {
        return HAS_DRIVER && connection.isWrapperFor(BaseConnection.class);
    }

    static boolean isIdle(Connection connection) {
        try {
            return of(connection) == IDLE;
        } catch (SQLException hasFailed) {
            return false;
        }
    }

    static boolean isAborted(Connection connection) {
        try {
            return of(connection) == ABORTED;
        } catch (SQLException e) {
            // the commit reports any other failure itself
            return IN_ABORTED.equals(e.getSQLState());
        }
    }
}
