package dev.lockstep.spring.internal.transaction;

import dev.lockstep.internal.OpenConnectionRepository;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** Commits the work of callbacks and event listeners that have pushed, which a pool without autocommit would silently roll back. */
@NullMarked
final class LatePushes implements TransactionSynchronization {
    private static final Log LOG = LogFactory.getLog(LatePushes.class);

    private final DataSource database;
    private final Set<SessionVeto> vetoes = new HashSet<>();
    private boolean wasInTime;
    private boolean wasUndone;

    private LatePushes(DataSource database) {
        this.database = database;
    }

    /** Called after each push in a {@link PushContext.Untracked} transaction. Only missing callbacks show that it came too late. */
    static Optional<LatePushes> watch(DataSource database) {
        if (ThreadTransactions.isCurrentTracked()) {
            return Optional.empty();
        }
        for (TransactionSynchronization one : TransactionSynchronizationManager.getSynchronizations()) {
            if (one instanceof LatePushes known && !known.wasInTime) {
                return Optional.of(known);
            }
        }
        LatePushes late = new LatePushes(database);
        TransactionSynchronizationManager.registerSynchronization(late);
        return Optional.of(late);
    }

    /** Undoes the work of the callbacks if this veto of a JMS session is raised at their end. */
    void undoIf(SessionVeto veto) {
        vetoes.add(veto);
    }

    boolean wasUndone() {
        return wasUndone;
    }

    /** Commits the work of the callbacks so far, so that no later failure can undo it. */
    static void commitAtOnce(ThreadTransactions.Tracked transaction, Connection connection) throws SQLException {
        try {
            connection.commit();
        } catch (SQLException e) {
            if (transaction.hasUncommittedPush()) {
                reportLoss();
            }
            throw e;
        } finally {
            transaction.setHasUncommittedPush(false);
        }
    }

    /** Commits what the callbacks have left. */
    static void commit(DataSource database, boolean hasUncommittedPush) {
        new JdbcTemplate(database).execute((Connection connection) -> {
            if (hasUncommittedPush && ConnectionState.isAborted(connection)) {
                reportLoss();
            }
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
            return null;
        });
    }

    /** A pool without autocommit would keep the event listeners' pushes, but roll back their SQL after the last one. */
    static void commitRemainingSql(ConnectionHolder holder) {
        try {
            Connection connection = holder.getConnection();
            if (!connection.getAutoCommit()) {
                connection.commit();
            }
        } catch (SQLException e) {
            LOG.error("The SQL that event listeners have run after their last push could not be committed", e);
        }
    }

    /** Throws nothing, because the caller would repeat a transaction that has committed. */
    static void reportLoss() {
        LOG.error("The pushes of afterCommit callbacks are lost, because a failure in one of them has undone their work."
            + " Give each callback a transaction of its own, with @Transactional(propagation = REQUIRES_NEW)");
    }

    /** Commits before event listeners run, because a failed push of theirs rolls the connection back. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void beforeCompletion() {
        wasInTime = true;
    }

    @Override
    public void afterCompletion(int status) {
        if (!wasInTime && status == STATUS_COMMITTED) {
            if (vetoes.stream().anyMatch(SessionVeto::isRaised)) {
                undo();
            }
            commit(database, true);
            new LateEntities(database).warnIfChanged();
        }
    }

    private void undo() {
        new JdbcTemplate(database).execute((Connection connection) -> {
            if (!ConnectionState.isIdle(connection) && OpenConnectionRepository.hasUnfinishedWork(connection)) {
                connection.rollback();
                wasUndone = true;
                reportLoss();
            }
            return null;
        });
    }
}
