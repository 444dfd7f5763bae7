package dev.lockstep.spring.internal.listener;

import dev.lockstep.client.Transactor;
import dev.lockstep.client.internal.OwnTransactions;
import dev.lockstep.client.internal.WatchedTransaction;
import dev.lockstep.spring.ListenerInterceptor;
import dev.lockstep.spring.internal.transaction.CommitCheck;
import dev.lockstep.spring.internal.transaction.ImplicitIsolation;
import dev.lockstep.spring.internal.transaction.SqlPushes;
import dev.lockstep.step.LoggedFailure;
import dev.lockstep.worker.spi.Message;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Optional;
import org.apache.commons.logging.Log;
import org.apache.commons.logging.LogFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.aop.framework.AopProxyUtils;
import org.springframework.jdbc.UncategorizedSQLException;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.DataSourceUtils;
import org.springframework.transaction.CannotCreateTransactionException;
import org.springframework.transaction.IllegalTransactionStateException;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.TransactionStatus;
import org.springframework.transaction.TransactionSystemException;
import org.springframework.transaction.UnexpectedRollbackException;
import org.springframework.transaction.support.DefaultTransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The transactions of a listener. They are Spring's, so repositories, templates and {@code @Transactional} methods join them. */
@NullMarked
public final class SpringTransactor implements Transactor {
    private static final Log LOG = LogFactory.getLog(SpringTransactor.class);

    private static final class Outcome implements TransactionSynchronization {
        private boolean isCommitted;
        private @Nullable CommitCheck check;
        private @Nullable SQLException refusal;
        private @Nullable Connection connection;
        private @Nullable Ending ending;
        private boolean isDisconnected;

        /** A {@code beforeCommit} callback that was interrupted may have left the flag set. */
        @Override
        public void beforeCompletion() {
            OwnTransactions.ofThisThread().ifPresent(OwnTransactions::takeInterrupt);
        }

        @Override
        public void afterCompletion(int status) {
            if (ending != null) {
                ending.afterCompletion();
            }
            isCommitted = status == STATUS_COMMITTED && (check == null || check.refusal() == null);
            try {
                isDisconnected = status == STATUS_UNKNOWN && connection != null && connection.isClosed();
            } catch (SQLException e) {
                isDisconnected = true;
            }
        }

        /** Finds the reason for a failed commit, which JPA wraps and a failed rollback hides. */
        Exception explain(RuntimeException thrown) {
            Exception known = refusal != null || check == null ? refusal : check.refusal();
            if (known != null) {
                return known;
            }
            if (isDisconnected) {
                return new SQLException("the connection was lost at the commit", "08006", thrown);
            }
            Throwable rollback = thrown instanceof TransactionSystemException ? thrown.getCause() : null;
            return rollback instanceof RuntimeException && rollback.getCause() instanceof RuntimeException inFlush ? inFlush : thrown;
        }
    }

    /** This synchronization runs before those of the application, which may write on the connection. */
    private record Unlocking(Connection connection) implements TransactionSynchronization {
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void afterCompletion(int status) {
            if (status == STATUS_ROLLED_BACK) {
                WatchedTransaction.unlockIfGivenUp(() -> Optional.of(connection));
            }
        }
    }

    private final PlatformTransactionManager manager;
    private final SqlPushes sql;
    private final List<ListenerInterceptor<?>> interceptors;
    private final boolean isJdbc;
    private final boolean isImplicit;
    private volatile TransactionDefinition definition;

    /** @param isImplicit whether the listener has declared no transaction, so that the methods that it calls choose the isolation */
    SpringTransactor(PlatformTransactionManager manager, TransactionDefinition definition, SqlPushes sql,
                     List<ListenerInterceptor<?>> interceptors, boolean isImplicit) {
        this.manager = manager;
        this.definition = definition;
        this.sql = sql;
        this.interceptors = interceptors;
        this.isImplicit = isImplicit;
        this.isJdbc = DataSourceTransactionManager.class.isAssignableFrom(AopProxyUtils.ultimateTargetClass(manager));
    }

    @Override
    public void transact(Work work) throws Exception {
        Optional<Message> first = work.firstMessage();
        if (first.isEmpty()) {
            checkDatabase(work);
            return;
        }
        try (InterceptorScope scope = new InterceptorScope()) {
            try {
                scope.open(interceptors, first.get());
            } catch (Throwable failure) {
                work.rejectFirstMessage();
                throw failure;
            }
            transactCall(work, scope);
        }
    }

    public List<ListenerInterceptor<?>> interceptors() {
        return interceptors;
    }

    /** Runs the call of a listener, and again in a new transaction if advice has handled its failure. */
    private void transactCall(Work work, InterceptorScope scope) throws Exception {
        try (AdviceGuard guard = AdviceGuard.open()) {
            while (true) {
                ImplicitIsolation isolation = new ImplicitIsolation(definition, sql.database(), isImplicit);
                try {
                    transactOnce(work, scope, isolation);
                    return;
                } catch (Throwable failure) {
                    raiseIsolation(isolation.wanted());
                    // before a replay, in which a fallback would settle the message
                    isolation.requireKept();
                    if (!guard.prepareReplay() || !work.mayRepeatAfter(failure)) {
                        throw failure;
                    }
                }
            }
        }
    }

    private synchronized void raiseIsolation(int level) {
        if (level > definition.getIsolationLevel()) {
            DefaultTransactionDefinition stricter = new DefaultTransactionDefinition(definition);
            stricter.setIsolationLevel(level);
            definition = stricter;
        }
    }

    private void checkDatabase(Work check) throws Exception {
        try {
            transactOnce(check, new InterceptorScope(), new ImplicitIsolation(definition, sql.database(), false));
        } catch (CannotCreateTransactionException e) {
            if (interceptors.isEmpty()) {
                throw e;
            }
            // there is no message yet, and Hibernate opens no session without a tenant
            Transactor.of(sql.database()).transact(check);
        }
    }

    private void transactOnce(Work work, InterceptorScope scope, ImplicitIsolation isolation) throws Exception {
        TransactionStatus status = manager.getTransaction(definition);
        Outcome outcome = new Outcome();
        try {
            run(work, new ListTransaction(sql.database(), isJdbc, scope), outcome, isolation);
        } catch (Throwable failure) {
            rollBack(status, failure);
            throw failure;
        }
        try {
            manager.commit(status);
        } catch (RuntimeException e) {
            if (!outcome.isCommitted) {
                throw outcome.explain(e);
            }
            LOG.warn("An action after the commit of " + definition.getName() + " failed. The message is done all the same",
                LoggedFailure.withoutPayload(e));
        }
        if (!outcome.isCommitted) {
            throw new UnexpectedRollbackException("the transaction was marked as rollback-only");
        }
    }

    private void run(Work work, ListTransaction list, Outcome outcome, ImplicitIsolation isolation) throws Exception {
        if (!sql.context().hasManager()) {
            throw new IllegalTransactionStateException("the transaction manager of " + definition.getName() + " does not manage the data"
                + " source of the LockstepTemplate. Name one that does, with @Transactional(transactionManager = …)");
        }
        TransactionSynchronizationManager.registerSynchronization(outcome);
        isolation.watch();
        Connection connection = DataSourceUtils.getConnection(sql.database());
        outcome.connection = connection;
        try {
            CommitCheck check = CommitCheck.of(sql.database());
            outcome.check = check;
            Ending ending = work.begin(connection, list);
            outcome.ending = ending;
            check.endWith(() -> {
                isolation.requireKept();
                allowCommit(ending, outcome);
            });
        } catch (Throwable failure) {
            if (TransactionSynchronizationManager.isSynchronizationActive()) {
                TransactionSynchronizationManager.registerSynchronization(new Unlocking(connection));
            }
            throw failure;
        } finally {
            list.restoreConnection();
            DataSourceUtils.releaseConnection(connection, sql.database());
        }
    }

    /** Only the transaction manager commits, because its execution listeners may still fail the transaction. */
    private static void allowCommit(Ending ending, Outcome outcome) {
        try {
            ending.allowCommit();
        } catch (SQLException e) {
            outcome.refusal = e;
            throw new UncategorizedSQLException("commit", null, e);
        }
    }

    private void rollBack(TransactionStatus status, Throwable failure) {
        try {
            manager.rollback(status);
        } catch (RuntimeException e) {
            failure.addSuppressed(e);
        }
    }
}
