package dev.lockstep.internal;

import java.lang.reflect.UndeclaredThrowableException;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Finds out what an application has done so far on a connection that it holds open. */
@NullMarked
public final class OpenConnectionRepository {
    /** Ignores the unnamed cursor, which is this query's own. */
    private static final String HAS_WORK =
        "select pg_current_xact_id_if_assigned() is not null or exists (select from pg_cursors where name <> '' and not is_holdable)";
    /** Also finds state that would be lost when the transaction ends: a lock, a snapshot or a role. */
    private static final String HAS_WORK_OR_STATE = HAS_WORK + " " + """
         or exists (select from pg_locks
             where pid = pg_backend_pid() and locktype in ('advisory', 'relation') and mode <> 'AccessShareLock')
         or current_setting('transaction_isolation') <> 'read committed' or current_setting('transaction_read_only') = 'on'
         or current_user <> session_user""";
    private static final String ACTIVE_TRANSACTION = "25001";

    private enum State { IDLE, HAS_ONLY_READ, NOT_ENLISTABLE }

    private OpenConnectionRepository() {
    }

    public static boolean isJdbc(Object resource) {
        return resource instanceof Connection;
    }

    /**
     * Chooses the open connections that a new JTA transaction enlists: the idle ones, or else those that have only read without autocommit.
     * If there is also an idle one, such a connection is usually a batch job's reader that has fetched its last rows.
     *
     * @param open the JDBC connections, by the server's record of each
     */
    public static <T> List<T> free(Map<T, ?> open) {
        Map<State, List<T>> byState = open.entrySet().stream().collect(Collectors.groupingBy(
            one -> stateOf((Connection) one.getValue()), Collectors.mapping(Map.Entry::getKey, Collectors.toList())));
        return byState.getOrDefault(State.IDLE, byState.getOrDefault(State.HAS_ONLY_READ, List.of()));
    }

    private static State stateOf(Connection connection) {
        try {
            if (connection.isReadOnly()) {
                return State.NOT_ENLISTABLE;
            }
            if (!isInTransaction(connection)) {
                return State.IDLE;
            }
            // with autocommit, the application has begun the transaction in SQL
            return connection.getAutoCommit() || queryBoolean(connection, HAS_WORK_OR_STATE) ? State.NOT_ENLISTABLE : State.HAS_ONLY_READ;
        } catch (SQLException | UndeclaredThrowableException isClosedOrHasFailed) {
            return State.NOT_ENLISTABLE;
        }
    }

    /** JDBC has no method for this, but it forbids setting the read-only mode during a transaction. */
    private static boolean isInTransaction(Connection writable) throws SQLException {
        try {
            writable.setReadOnly(false);
            return false;
        } catch (SQLException | UndeclaredThrowableException e) {
            // Payara's proxy wraps the driver's exception
            if (Causes.of(e).anyMatch(cause -> cause instanceof SQLException refusal && ACTIVE_TRANSACTION.equals(refusal.getSQLState()))) {
                return true;
            }
            throw e;
        }
    }

    /** Returns an action that turns off the autocommit of a JDBC connection again. Empty if it is on now. */
    public static Optional<Runnable> restorerOfManualCommit(Object resource) {
        Connection connection = (Connection) resource;
        try {
            return connection.getAutoCommit() ? Optional.empty() : Optional.of(() -> turnAutocommitOff(connection));
        } catch (SQLException isBroken) {
            return Optional.empty();
        }
    }

    private static void turnAutocommitOff(Connection connection) {
        try {
            connection.setAutoCommit(false);
        } catch (SQLException e) {
            System.getLogger(OpenConnectionRepository.class.getName()).log(System.Logger.Level.DEBUG, "the connection is closed", e);
        }
    }

    /** Whether its transaction has written or locked rows, or has an open cursor. One that has failed counts too. */
    public static boolean hasUnfinishedWork(Connection connection) {
        try {
            return !connection.getAutoCommit() && queryBoolean(connection, HAS_WORK);
        } catch (SQLException hasFailed) {
            return true;
        }
    }

    private static boolean queryBoolean(Connection connection, String query) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(query)) {
            return row.next() && row.getBoolean(1);
        }
    }
}
