package dev.lockstep.spring;

import java.sql.Connection;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Commits a push that is made in an {@code afterCommit} callback. Spring still shows the transaction as open there, and a pool without
 * autocommit would silently roll the push back.
 */
@NullMarked
final class LatePushes implements TransactionSynchronization {
    /**
     * For applications with several transaction managers. There the callback may belong to another data source, while Lockstep's
     * transaction is still open and must not be committed. Only an execution listener learns which transaction is committing.
     */
    static final TransactionExecutionListener MARKS_INNER = new TransactionExecutionListener() {
        @Override
        public void beforeCommit(TransactionExecution transaction) {
            if (transaction instanceof DefaultTransactionStatus status && status.getSuspendedResources() != null
                    && TransactionSynchronizationManager.isSynchronizationActive()) {
                TransactionSynchronizationManager.registerSynchronization(new Inner(status.getTransaction()));
            }
        }
    };

    /** Marks a transaction that has suspended another. If their data sources differ, the outer connection stays bound to the thread. */
    private record Inner(Object transaction) implements TransactionSynchronization {
        boolean isOn(DataSource database) {
            return transaction instanceof JdbcTransactionObjectSupport own && own.hasConnectionHolder()
                && own.getConnectionHolder().equals(TransactionSynchronizationManager.getResource(database));
        }
    }

    private final JdbcTemplate jdbc;
    private boolean wasInTime;

    private LatePushes(JdbcTemplate jdbc) {
        this.jdbc = jdbc;
    }

    /** Called after each push. One that has joined an outer transaction is left to that transaction's manager. */
    static void watch(JdbcTemplate jdbc, DataSource database) {
        if (TransactionSynchronizationManager.getSynchronizations().stream().noneMatch(one ->
                one instanceof LatePushes known && !known.wasInTime || one instanceof Inner inner && !inner.isOn(database))) {
            TransactionSynchronizationManager.registerSynchronization(new LatePushes(jdbc));
        }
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
            jdbc.execute((Connection connection) -> {
                if (!connection.getAutoCommit()) {
                    connection.commit();
                }
                return null;
            });
        }
    }
}
