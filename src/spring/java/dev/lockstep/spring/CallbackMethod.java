package dev.lockstep.spring;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;

/**
 * A {@code @Transactional} method that an {@code afterCommit} callback calls. Spring lets it join the committed transaction, and never
 * rolls it back. Once a callback has pushed, this does, and keeps the work that came before the method.
 *
 * @param hasSavepoint false if nothing came before
 */
@NullMarked
record CallbackMethod(ThreadTransactions.Tracked transaction, Connection connection, boolean hasSavepoint) {
    private static final Log LOG = LogFactory.getLog(CallbackMethod.class);
    private static final String SAVEPOINT = "lockstep_callback";

    /** One for each connection on which a running callback could push. Usually there is none. */
    static List<CallbackMethod> begin() {
        return ThreadTransactions.inCallbacks().flatMap(transaction -> begin(transaction, transaction.connection()).stream()).toList();
    }

    private static Optional<CallbackMethod> begin(ThreadTransactions.Tracked transaction, Connection connection) {
        try {
            if (connection.getAutoCommit() || !ConnectionState.isOfDriver(connection) || ConnectionState.isAborted(connection)) {
                return Optional.empty();
            }
            boolean hasEarlierWork = !ConnectionState.isIdle(connection);
            if (hasEarlierWork) {
                Savepoints.set(connection, SAVEPOINT);
            }
            return Optional.of(new CallbackMethod(transaction, connection, hasEarlierWork));
        } catch (SQLException e) {
            LOG.debug("The statement of the application will report this failure", e);
            return Optional.empty();
        }
    }

    /** @param hasFailed whether Spring would roll back a transaction of the method's own */
    void end(BooleanSupplier hasFailed) {
        try {
            if (transaction.hasPushedAfterCommit() && hasFailed.getAsBoolean()) {
                rollBack();
            }
            if (hasSavepoint && ConnectionState.of(connection) == ConnectionState.OPEN) {
                Savepoints.releaseIfPresent(connection, SAVEPOINT);
            }
        } catch (SQLException e) {
            LOG.debug("The commit of the callbacks will report this failure", e);
        }
    }

    private void rollBack() throws SQLException {
        if (!hasSavepoint) {
            connection.rollback();
            return;
        }
        try {
            Savepoints.rollBackTo(connection, SAVEPOINT);
        } catch (SQLException isGone) {
            // the method has ended that transaction, so all that is open is its own
            connection.rollback();
        }
    }
}
