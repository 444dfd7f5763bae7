package dev.lockstep.spring.internal.transaction;

import dev.lockstep.client.internal.FrameworkTransactions;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.core.PriorityOrdered;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.jta.JtaTransactionObject;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.util.Assert;

/**
 * Tracks the transactions of this thread for {@link PushContext}. Spring shows a transaction as open until its last callback and event
 * listener have returned.
 */
@NullMarked
public final class ThreadTransactions implements TransactionExecutionListener {
    public static final ThreadTransactions LISTENER = new ThreadTransactions();

    private static final Log LOG = LogFactory.getLog(ThreadTransactions.class);
    private static final ThreadLocal<List<Tracked>> TRACKED = ThreadLocal.withInitial(ArrayList::new);

    /** The state of one transaction. Its callbacks run before the application's synchronizations. */
    static final class Tracked implements TransactionSynchronization, PriorityOrdered {
        private final DefaultTransactionStatus status;
        private final @Nullable ConnectionHolder holder;
        private final List<TransactionSynchronization> deferred = new ArrayList<>();
        private boolean isSuspended;
        private boolean isCommitting;
        private boolean isCompleting;
        private boolean hasCommitted;
        private boolean hasPushedAfterCommit;
        private boolean hasUncommittedPush;
        private @Nullable DataSource pushedWhileSuspended;

        private Tracked(DefaultTransactionStatus status) {
            this.status = status;
            this.holder = holderOf(status).orElse(null);
        }

        boolean hasCommitted() {
            return hasCommitted;
        }

        boolean hasPushedAfterCommit() {
            return hasPushedAfterCommit;
        }

        /** Whether a push after the commit still waits for a commit of its own. */
        boolean hasUncommittedPush() {
            return hasUncommittedPush;
        }

        void setHasUncommittedPush(boolean waits) {
            hasUncommittedPush = waits;
        }

        boolean isSuspended() {
            return isSuspended;
        }

        Connection connection() {
            return Objects.requireNonNull(holder).getConnection();
        }

        boolean isReadOnly() {
            return status.isReadOnly();
        }

        /** Registers a synchronization with this transaction, also from inside another manager's. */
        void register(TransactionSynchronization synchronization) {
            if (isSuspended) {
                deferred.add(synchronization);
            } else {
                TransactionSynchronizationManager.registerSynchronization(synchronization);
            }
        }

        /** Hibernate calls some listeners after the database's commit, and before Spring reports it. */
        void notePush(DataSource database) {
            if (hasCommitted || (isCommitting && isCompleting && !isSuspended) || !TRACKED.get().contains(this)) {
                hasPushedAfterCommit = true;
                hasUncommittedPush = true;
            } else if (isSuspended) {
                pushedWhileSuspended = database;
            }
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void suspend() {
            isSuspended = true;
        }

        /** A push in another manager's transaction could register its {@link CommitCheck} only with that one, so this adds it here. */
        @Override
        public void resume() {
            isSuspended = false;
            deferred.forEach(this::register);
            deferred.clear();
            if (pushedWhileSuspended != null) {
                CommitCheck.of(pushedWhileSuspended);
            }
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            isCommitting = true;
        }

        @Override
        public void beforeCompletion() {
            isCompleting = true;
        }

        @Override
        public void afterCommit() {
            hasCommitted = true;
        }

        @Override
        public void afterCompletion(int outcome) {
            TRACKED.get().remove(this);
            boundDatabase().ifPresent(database -> {
                try {
                    if (outcome == STATUS_UNKNOWN || isCommitting && outcome == STATUS_ROLLED_BACK) {
                        rollBack(database);
                    } else if (hasPushedAfterCommit) {
                        LatePushes.commit(database, hasUncommittedPush);
                    }
                } finally {
                    FinishedConnection.bind(database, this);
                }
            });
        }

        private Optional<DataSource> boundDatabase() {
            return TransactionSynchronizationManager.getResourceMap().entrySet().stream()
                .filter(bound -> bound.getValue().equals(holder)).map(Map.Entry::getKey)
                .filter(DataSource.class::isInstance).map(DataSource.class::cast).findAny();
        }

        /**
         * Spring does not roll back if a {@code beforeCommit} callback throws a {@code TransactionException}. With JDBC, the pool or a
         * listener's push would then commit the failed work. With JPA, the connection would keep its locks for ever.
         */
        private void rollBack(DataSource database) {
            JpaSession jpa = JpaSession.on(database);
            try {
                if (jpa != null) {
                    jpa.rollBack();
                } else if (holder != null && PushContext.hasJdbcTransaction(database)) {
                    holder.getConnection().rollback();
                }
            } catch (SQLException | RuntimeException e) {
                LOG.debug("The failure of the commit has reported this", e);
            }
        }
    }

    /** Reaches every client of the application, also one that is no bean. */
    public static final class ForClient implements FrameworkTransactions {
        @Override
        public void refuseApplyAtCommit() {
            // untracked are a manager that is no bean, and a method that has joined a finished transaction
            boolean isOpen = isCurrentTracked() ? open().isPresent()
                : TransactionSynchronizationManager.isActualTransactionActive()
                    && TransactionSynchronizationManager.isSynchronizationActive();
            Assert.state(!isOpen, "applyAtCommit goes over HTTP, so its step would survive a rollback of the open transaction. Push with"
                + " LockstepTemplate, which joins it, or call apply if the step is to commit by itself");
        }
    }

    private ThreadTransactions() {
    }

    static Optional<Tracked> owning(ConnectionHolder holder) {
        return TRACKED.get().stream().filter(one -> holder.equals(one.holder)).findAny();
    }

    /** Whether the synchronizations that are registered now belong to a tracked transaction. */
    public static boolean isCurrentTracked() {
        return TRACKED.get().stream().anyMatch(one -> !one.isSuspended);
    }

    /** The current transaction, if it is tracked and can still roll back. */
    public static Optional<DefaultTransactionStatus> open() {
        return TRACKED.get().stream().filter(one -> !one.isSuspended && !one.hasCommitted).map(one -> one.status).findAny();
    }

    /** The transactions whose {@code afterCommit} callbacks are running, and whose connections the application gets now. */
    static Stream<Tracked> inCallbacks() {
        return TRACKED.get().stream().filter(one -> one.hasCommitted && one.boundDatabase().isPresent());
    }

    /** Whether the current transaction is a JTA transaction, in which the data source enlists its connections itself. */
    static boolean isInJta() {
        return TRACKED.get().stream().anyMatch(one -> !one.isSuspended && one.status.getTransaction() instanceof JtaTransactionObject);
    }

    static Optional<ConnectionHolder> holderOf(TransactionExecution transaction) {
        return transaction instanceof DefaultTransactionStatus status && status.hasTransaction()
            && status.getTransaction() instanceof JdbcTransactionObjectSupport jdbc && jdbc.hasConnectionHolder()
            ? Optional.of(jdbc.getConnectionHolder()) : Optional.empty();
    }

    private static Optional<FinishedConnection> nestedIn(TransactionExecution transaction) {
        return transaction.isNested()
            ? holderOf(transaction).filter(FinishedConnection.class::isInstance).map(FinishedConnection.class::cast) : Optional.empty();
    }

    @Override
    public void beforeBegin(TransactionExecution transaction) {
        nestedIn(transaction).ifPresent(finished -> finished.beginNested(transaction));
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
        if (failure != null) {
            end(transaction, false);
        } else if (transaction instanceof DefaultTransactionStatus status && status.isNewTransaction() && status.isNewSynchronization()) {
            Tracked tracked = new Tracked(status);
            TransactionSynchronizationManager.registerSynchronization(tracked);
            TRACKED.get().add(tracked);
            if (status.getSuspendedResources() != null) {
                FinishedConnection.all().forEach(finished -> finished.noteSuspensionBy(status));
            }
        }
    }

    @Override
    public void beforeCommit(TransactionExecution transaction) {
        if (open().filter(transaction::equals).isPresent()) {
            SessionVeto.raised().forEach(veto -> veto.beforeCommit(false));
        }
        CommitCheck.endingWith(transaction).forEach(CommitCheck::checkAfterCallbacks);
    }

    @Override
    public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
        end(transaction, failure == null);
    }

    @Override
    public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
        end(transaction, false);
    }

    private static void end(TransactionExecution transaction, boolean hasSucceeded) {
        nestedIn(transaction).ifPresent(finished -> finished.endNested(transaction, hasSucceeded));
        FinishedConnection.all().filter(finished -> finished.transaction().status.equals(transaction))
            .forEach(FinishedConnection::end);
    }
}
