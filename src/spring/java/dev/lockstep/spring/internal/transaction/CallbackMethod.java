package dev.lockstep.spring.internal.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.springframework.jdbc.UncategorizedSQLException;

/**
 * A {@code @Transactional} method that an {@code afterCommit} callback calls. Spring lets it join the committed transaction, and neither
 * commits nor rolls it back. This commits the outermost one if it has pushed. Once a callback has pushed, this also undoes a method that
 * fails, and keeps the work that came before it.
 *
 * @param hasSavepoint false if nothing came before
 * @param followsUncommittedPush whether what came before has a push
 */
@NullMarked
record CallbackMethod(ThreadTransactions.Tracked transaction, Connection connection, boolean hasSavepoint, boolean followsUncommittedPush)
        implements PushContext.MethodEnd {
    private static final Log LOG = LogFactory.getLog(CallbackMethod.class);
    private static final String SAVEPOINT = "lockstep_callback";

    /** One for each connection on which a running callback could push. Usually there is none. */
    static Stream<CallbackMethod> begin() {
        return ThreadTransactions.inCallbacks().flatMap(transaction -> begin(transaction, transaction.connection()).stream());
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
            return Optional.of(new CallbackMethod(transaction, connection, hasEarlierWork, transaction.hasUncommittedPush()));
        } catch (SQLException e) {
            LOG.debug("The statement of the application will report this failure", e);
            return Optional.empty();
        }
    }

    @Override
    public void end(BooleanSupplier hasFailed) {
        boolean isUndone = transaction.hasPushedAfterCommit() && hasFailed.getAsBoolean();
        if (!isUndone && transaction.hasUncommittedPush() && !transaction.isSuspended() && !ConnectionState.isAborted(connection)
                && CallbackStack.isInOutermostMethod()) {
            commit();
            return;
        }
        try {
            if (isUndone) {
                rollBack();
                transaction.setHasUncommittedPush(followsUncommittedPush);
            }
            if (hasSavepoint && ConnectionState.of(connection) == ConnectionState.OPEN) {
                Savepoints.releaseIfPresent(connection, SAVEPOINT);
            }
        } catch (SQLException e) {
            LOG.debug("The commit of the callbacks will report this failure", e);
        }
    }

    private void commit() {
        try {
            LatePushes.commitAtOnce(transaction, connection);
        } catch (SQLException e) {
            throw new UncategorizedSQLException("commit", null, e);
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
