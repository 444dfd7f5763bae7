package dev.lockstep.spring.internal.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * PostgreSQL's driver reports the commit of an aborted transaction as a success. This makes such a commit fail, in each transaction that
 * has a push or an ack. It checks before the application's synchronizations, after them, and after Hibernate's flush.
 */
@NullMarked
public final class CommitCheck implements TransactionSynchronization {
    /** For a transaction manager that has execution listeners of the application, which run after all synchronizations. */
    public static final TransactionExecutionListener AFTER_LISTENERS = new TransactionExecutionListener() {
        @Override
        public void beforeCommit(TransactionExecution transaction) {
            endingWith(transaction).forEach(CommitCheck::requireCommittable);
        }
    };

    private static final Log LOG = LogFactory.getLog(CommitCheck.class);
    private static final String ABORTED = "nothing was committed: a push or another statement has failed and aborted the transaction, and"
        + " its exception was caught. Rethrow it, or roll back to a savepoint";

    private final DataSource database;
    private boolean isCommitting;
    private boolean isAborted;
    private @Nullable UnexpectedRollbackException refusal;
    private @Nullable Throwable ofMethod;

    private CommitCheck(DataSource database) {
        this.database = database;
    }

    /** The check of the current transaction, which gets one if it has none. */
    public static CommitCheck of(DataSource database) {
        for (TransactionSynchronization one : TransactionSynchronizationManager.getSynchronizations()) {
            if (one instanceof CommitCheck known && known.database.equals(database)) {
                return known;
            }
        }
        CommitCheck check = new CommitCheck(database);
        TransactionSynchronizationManager.registerSynchronization(check);
        return check;
    }

    /** For an execution listener's {@code beforeCommit}, which Spring also calls before it releases the savepoint of a NESTED method. */
    static Stream<CommitCheck> endingWith(TransactionExecution transaction) {
        if (!transaction.isNewTransaction() || !TransactionSynchronizationManager.isSynchronizationActive()) {
            return Stream.empty();
        }
        return TransactionSynchronizationManager.getSynchronizations().stream()
            .filter(CommitCheck.class::isInstance).map(CommitCheck.class::cast);
    }

    /**
     * Runs an action after all {@code beforeCommit} callbacks and the flush, if the transaction can still commit. Call this right before
     * the commit: of the synchronizations with the default order, Spring calls the newest last.
     */
    public void endWith(Runnable action) {
        Runnable ending = () -> {
            requireCommittable();
            action.run();
        };
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCommit(boolean readOnly) {
                requireCommittable();
                JpaSession jpa = JpaSession.on(database);
                if (jpa == null) {
                    action.run();
                } else if (!jpa.checkAfterFlush(ending)) {
                    jpa.flush();
                    ending.run();
                }
            }
        });
    }

    /** Notes what a {@code @Transactional} method throws in the current transaction, until one has marked that for rollback. */
    static void noteFailure(Throwable thrown) {
        if (TransactionSynchronizationManager.isSynchronizationActive()) {
            for (TransactionSynchronization one : TransactionSynchronizationManager.getSynchronizations()) {
                if (one instanceof CommitCheck check && (check.ofMethod == null || !check.isRollbackOnly())) {
                    check.ofMethod = thrown;
                }
            }
        }
    }

    /** Why the transaction can only roll back. The driver names the failed statement as the cause of all later errors. */
    public Optional<Throwable> caughtFailure() {
        return Optional.ofNullable(isRollbackOnly() ? ofMethod : null).or(() -> probe().map(Throwable::getCause));
    }

    /** The error that a further statement gets, if any. */
    public Optional<SQLException> probe() {
        Connection connection = DataSourceUtils.getConnection(database);
        try (Statement statement = connection.createStatement()) {
            statement.execute("select 1");
            return Optional.empty();
        } catch (SQLException e) {
            return Optional.of(e);
        } finally {
            DataSourceUtils.releaseConnection(connection, database);
        }
    }

    /** Why this check has failed the commit; null if it has not. Hibernate and Spring may report that with an exception of their own. */
    public @Nullable UnexpectedRollbackException refusal() {
        return refusal;
    }

    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    @Override
    public void beforeCommit(boolean readOnly) {
        requireCommittable();
        isCommitting = true;
        TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
            @Override
            public void beforeCompletion() {
                checkAfterCallbacks();
            }
        });
    }

    /** If the first push is made in a {@code beforeCommit} callback, Spring calls only this. */
    @Override
    public void beforeCompletion() {
        if (!isCommitting) {
            checkAfterCallbacks();
        }
    }

    /** Spring ignores exceptions in this phase, but fails a commit that is marked as rollback-only. A rollback gets here too. */
    void checkAfterCallbacks() {
        if (SessionVeto.raised().findAny().isPresent()) {
            setRollbackOnly();
        }
        JpaSession jpa = JpaSession.on(database);
        if (readIsAborted()) {
            if (isCommitting && !isRollbackOnly()) {
                LOG.warn("A statement in a callback has failed and aborted the transaction, which is now marked as rollback-only");
            }
            setRollbackOnly();
        } else if (jpa != null) {
            jpa.checkAfterFlush(this::requireCommittable);
        } else if (isRollbackOnly()) {
            if (PushContext.of(database) instanceof PushContext.InCallback) {
                LatePushes.reportLoss();
            }
            // with JDBC, Spring would commit first and then report a rollback
            new JdbcTemplate(database).execute("rollback and chain; set transaction read only");
        }
    }

    /** For a push that has failed after the last check, such as a first push in a callback of an entity. */
    @Override
    public void afterCommit() {
        if (isAborted) {
            throw refuse(ABORTED);
        }
    }

    private void requireCommittable() {
        if (readIsAborted()) {
            throw refuse(ABORTED);
        }
        if (isRollbackOnly()) {
            throw refuse("nothing was committed: the transaction was marked as rollback-only");
        }
    }

    private UnexpectedRollbackException refuse(String reason) {
        refusal = new UnexpectedRollbackException(reason);
        return refusal;
    }

    void setRollbackOnly() {
        JpaSession jpa = JpaSession.on(database);
        if (jpa != null) {
            jpa.setRollbackOnly();
        } else if (TransactionSynchronizationManager.getResource(database) instanceof ConnectionHolder holder) {
            holder.setRollbackOnly();
        }
    }

    public boolean isRollbackOnly() {
        JpaSession jpa = JpaSession.on(database);
        return jpa != null ? jpa.isRollbackOnly()
            : TransactionSynchronizationManager.getResource(database) instanceof ConnectionHolder holder && holder.isRollbackOnly();
    }

    /** Finds out whether the transaction is aborted, and remembers it. */
    public boolean readIsAborted() {
        Connection connection = DataSourceUtils.getConnection(database);
        try {
            isAborted = ConnectionState.isAborted(connection);
        } finally {
            DataSourceUtils.releaseConnection(connection, database);
        }
        return isAborted;
    }
}
