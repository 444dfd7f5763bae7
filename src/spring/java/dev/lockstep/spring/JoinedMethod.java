package dev.lockstep.spring;

import dev.lockstep.internal.OpenConnectionRepository;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.Set;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.springframework.core.PriorityOrdered;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * A method that an event listener calls, and that has declared a transaction. Spring lets it join the finished one, and neither commits
 * nor rolls back its work. If it succeeds and has pushed, this commits its SQL and its pushes together. If it fails, this undoes them.
 */
@NullMarked
final class JoinedMethod implements TransactionSynchronization, PriorityOrdered {
    private static final Log LOG = LogFactory.getLog(JoinedMethod.class);
    private static final String SAVEPOINT = "lockstep_method";
    private static final String REMEDY = " Give the method a transaction of its own, with @Transactional(propagation = REQUIRES_NEW)";

    /** How the connection was when the method first used it. */
    private enum Start {
        UNUSED,
        /** Its statements commit at once, until it pushes. */
        AUTOCOMMIT,
        EMPTY,
        /** A savepoint separates its SQL from earlier SQL. */
        SAVEPOINT,
        /** It has earlier SQL, and its caller may have handed it the connection. */
        MIXED
    }

    private final DataSource database;
    private final ConnectionHolder holder;
    private final boolean followsPush;
    private final Set<TransactionSynchronization> followers = new LinkedHashSet<>();
    private Start start = Start.UNUSED;
    private boolean hasAutocommitted;
    private boolean hasPushed;
    private boolean isRollbackOnly;
    private boolean isCompleting;
    private boolean hasEnded;
    private Runnable whenCommitted = () -> { };

    /** @param followsPush whether an earlier method has pushed, which may be one that this method has called */
    JoinedMethod(DataSource database, ConnectionHolder holder, boolean followsPush) {
        this.followsPush = followsPush;
        this.database = database;
        this.holder = holder;
    }

    JoinedMethod register() {
        TransactionSynchronizationManager.registerSynchronization(this);
        return this;
    }

    boolean hasEnded() {
        return hasEnded;
    }

    boolean hasSeenPush() {
        return hasPushed || followsPush;
    }

    boolean isRollbackOnly() {
        return isRollbackOnly;
    }

    /** A method has failed: this one, or one that it has called. That counts only if there is something to undo. */
    void noteFailure() {
        Connection connection = holder.getConnection();
        isRollbackOnly = hasPushed || (!ConnectionState.isIdle(connection) && OpenConnectionRepository.hasUnfinishedWork(connection));
    }

    void forgetFailure() {
        isRollbackOnly = false;
    }

    /** Called before each use of the connection by the application. */
    void noteSql() {
        markStart();
        hasAutocommitted |= start == Start.AUTOCOMMIT && !hasPushed;
    }

    private void markStart() {
        if (start != Start.UNUSED) {
            return;
        }
        start = Start.MIXED;
        try {
            Connection connection = holder.getConnection();
            if (connection.getAutoCommit()) {
                start = Start.AUTOCOMMIT;
            } else if (ConnectionState.of(connection) == ConnectionState.IDLE) {
                start = Start.EMPTY;
            } else if (!holder.isOpen() && ConnectionState.of(connection) == ConnectionState.OPEN) {
                Savepoints.set(connection, SAVEPOINT);
                start = Start.SAVEPOINT;
            }
        } catch (SQLException e) {
            LOG.debug("The statement of the application will report this failure", e);
        }
    }

    void beginPush() {
        markStart();
        if (hasPushed) {
            return;
        }
        hasPushed = true;
        if (start == Start.AUTOCOMMIT) {
            try {
                holder.getConnection().setAutoCommit(false);
            } catch (SQLException e) {
                throw new UncategorizedSQLException("begin", null, e);
            }
        }
    }

    void whenCommitted(Runnable action) {
        whenCommitted = action;
    }

    /** Calls {@code beforeCommit} and {@code afterCompletion} for this method. Spring would not if it is {@code NESTED}. */
    void add(TransactionSynchronization follower) {
        followers.add(follower);
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /** The exception is no {@code TransactionException}: after one of those, another manager would not roll back. */
    @Override
    public void beforeCommit(boolean readOnly) {
        isCompleting = true;
        followers.forEach(follower -> follower.beforeCommit(readOnly));
        if (!hasPushed) {
            return;
        }
        // a refusal would only leave the rows that are stored already without their messages
        if ((isRollbackOnly && !hasAutocommitted) || ConnectionState.isAborted(holder.getConnection())) {
            throw new InvalidDataAccessApiUsageException("the method was rolled back: a statement or a @Transactional method has failed,"
                + " and its exception was caught. Rethrow it, or use REQUIRES_NEW for the part that may fail");
        }
        if (JpaSession.hasLostChanges(database)) {
            throw new InvalidDataAccessApiUsageException("the method was rolled back: it has joined a finished transaction, which cannot"
                + " write the JPA changes that it or an event listener has made." + REMEDY);
        }
    }

    @Override
    public void beforeCompletion() {
        isCompleting = true;
    }

    /** Checks again, because later callbacks may have written. */
    @Override
    public void afterCommit() {
        try {
            beforeCommit(false);
        } catch (RuntimeException refusal) {
            rollBack();
            throw refusal;
        }
        commit();
        if (hasPushed && isRollbackOnly) {
            LOG.warn("A method that an event listener calls has caught the failure of a @Transactional method. Nothing is rolled back,"
                + " because its first SQL ran with autocommit." + REMEDY);
        }
    }

    /** One that was first used in an {@code afterCommit} callback gets only this call. */
    @Override
    public void afterCompletion(int status) {
        if (hasEnded) {
            return;
        }
        if (isCompleting || status == STATUS_ROLLED_BACK || isRollbackOnly) {
            rollBack();
        } else {
            commit();
            if (hasPushed) {
                LatePushes.warnOfLostEntities(database);
            }
        }
    }

    private void commit() {
        hasEnded = true;
        if (hasPushed) {
            end(STATUS_COMMITTED, Connection::commit);
            whenCommitted.run();
        } else if (followsPush && !isRollbackOnly && hasOwnTransaction()) {
            end(STATUS_COMMITTED, Connection::commit);
        }
    }

    /** A method that has only written rows is undone too, or the next push would commit them. */
    void rollBack() {
        hasEnded = true;
        if (!hasPushed && !(isRollbackOnly && hasOwnTransaction())) {
            return;
        }
        if (hasPushed) {
            JpaSession.dropLostChanges(database);
        }
        end(STATUS_ROLLED_BACK, connection -> {
            if (start != Start.SAVEPOINT) {
                connection.rollback();
                return;
            }
            Savepoints.rollBackTo(connection, SAVEPOINT);
            if (hasPushed) {
                connection.commit();
            }
        });
        if (start == Start.MIXED) {
            LOG.warn("A method that an event listener calls has failed. Its rollback has also undone the listener's earlier SQL." + REMEDY);
        } else if (hasAutocommitted) {
            LOG.warn("A method that an event listener calls has failed, and its pushes are undone. Its SQL before the first push stays,"
                + " because that ran with autocommit." + REMEDY);
        }
    }

    private boolean hasOwnTransaction() {
        return start == Start.EMPTY || start == Start.SAVEPOINT;
    }

    private interface Ending {
        void apply(Connection connection) throws SQLException;
    }

    private void end(int success, Ending ending) {
        Connection connection = holder.getConnection();
        int status = STATUS_UNKNOWN;
        try {
            try {
                ending.apply(connection);
                status = success;
            } finally {
                if (start == Start.AUTOCOMMIT && !connection.isClosed()) {
                    // after a failure, switching autocommit on would commit what is left
                    connection.rollback();
                    connection.setAutoCommit(true);
                }
            }
        } catch (SQLException e) {
            throw new UncategorizedSQLException(success == STATUS_COMMITTED ? "commit" : "rollback", null, e);
        } finally {
            for (TransactionSynchronization follower : followers) {
                follower.afterCompletion(status);
            }
        }
    }
}
