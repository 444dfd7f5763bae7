package dev.lockstep.spring.internal.transaction;

import dev.lockstep.client.internal.OwnTransactions;
import dev.lockstep.client.internal.WatchedTransaction;
import java.sql.Connection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Reports the transactions that a listener begins to its {@link OwnTransactions}. Those that are open when its call is given up cannot
 * commit, although Spring commits at a checked exception. Their rollbacks, and later transactions, run without the interrupt flag.
 *
 * <p>This must be the first execution listener of a manager, so that no exception of another one hides the end of a transaction.
 */
@NullMarked
public final class CallTransactions implements TransactionExecutionListener {
    public static final CallTransactions LISTENER = new CallTransactions();

    private static final ThreadLocal<@Nullable Map<TransactionExecution, Open>> OPEN = new ThreadLocal<>();

    private CallTransactions() {
    }

    @Override
    public void beforeBegin(TransactionExecution transaction) {
        if (transaction.isNewTransaction()) {
            OwnTransactions.ofThisThread().ifPresent(call -> open(call, transaction));
        }
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
        find(transaction).ifPresent(failure == null ? Open::watchConnection : Open::close);
    }

    @Override
    public void beforeCommit(TransactionExecution transaction) {
        shieldSavepoint(transaction);
        find(transaction).ifPresent(Open::refuseIfGivenUp);
    }

    @Override
    public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
        find(transaction).ifPresent(Open::close);
    }

    @Override
    public void beforeRollback(TransactionExecution transaction) {
        shieldSavepoint(transaction);
        find(transaction).ifPresent(Open::noteRollback);
    }

    @Override
    public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
        find(transaction).ifPresent(failure == null ? Open::close : Open::closeAfterFailedRollback);
    }

    /** Closes this thread's records of transactions that have ended without their manager. */
    static void closeAll() {
        Optional.ofNullable(OPEN.get()).ifPresent(all -> List.copyOf(all.values()).forEach(Open::close));
    }

    /** The statement that ends a savepoint runs without the interrupt flag, like a transaction that begins after the interrupt. */
    private static void shieldSavepoint(TransactionExecution transaction) {
        if (transaction.isNested()) {
            OwnTransactions.ofThisThread().filter(OwnTransactions::isGivenUp).ifPresent(call -> open(call, transaction));
        }
    }

    private static void open(OwnTransactions call, TransactionExecution transaction) {
        // a reactive transaction belongs to no thread
        if (transaction instanceof DefaultTransactionStatus status) {
            Map<TransactionExecution, Open> all = Objects.requireNonNullElseGet(OPEN.get(), HashMap::new);
            all.put(status, new Open(call, status));
            OPEN.set(all);
        }
    }

    private static Optional<Open> find(TransactionExecution transaction) {
        return Optional.ofNullable(OPEN.get()).map(all -> all.get(transaction));
    }

    /** This synchronization runs before those of the application. The execution listener closes it after they have run. */
    private static final class Open implements TransactionSynchronization {
        private final OwnTransactions call;
        private final DefaultTransactionStatus status;
        /** Empty if the transaction began after the interrupt. */
        private final Optional<WatchedTransaction> watched;
        private Supplier<Optional<Connection>> connection = Optional::empty;
        private boolean isRollingBack;
        private boolean owesInterrupt;

        Open(OwnTransactions call, DefaultTransactionStatus status) {
            this.call = call;
            this.status = status;
            this.watched = call.watch();
            this.owesInterrupt = watched.isEmpty() && call.takeInterrupt();
        }

        private boolean isGivenUp() {
            return watched.isPresent() && call.isGivenUp();
        }

        void watchConnection() {
            connection = watched.isPresent() ? TransactionConnection.of(status) : Optional::empty;
            watched.ifPresent(one -> one.useConnection(connection));
            if (status.isNewSynchronization()) {
                TransactionSynchronizationManager.registerSynchronization(this);
            }
        }

        /** This exception replaces the listener's {@code InterruptedException}, so the interrupt flag must be set again. */
        void refuseIfGivenUp() {
            if (isGivenUp()) {
                noteRollback();
                owesInterrupt = true;
                // no TransactionException: after one of those, Spring does not roll back
                throw new DataAccessResourceFailureException("nothing was committed: a timeout or a shutdown has interrupted the listener");
            }
        }

        void noteRollback() {
            isRollingBack = true;
            watched.ifPresent(WatchedTransaction::noteRollback);
            owesInterrupt |= call.takeInterrupt();
        }

        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void beforeCommit(boolean readOnly) {
            refuseIfGivenUp();
        }

        @Override
        public void beforeCompletion() {
            if (isGivenUp()) {
                noteRollback();
            }
        }

        @Override
        public void afterCommit() {
            watched.ifPresent(WatchedTransaction::noteCommit);
        }

        @Override
        public void afterCompletion(int outcome) {
            if (outcome == STATUS_ROLLED_BACK || isRollingBack) {
                // the interrupt may have come during the rollback
                noteRollback();
                WatchedTransaction.unlockIfGivenUp(connection);
            } else if (outcome == STATUS_UNKNOWN) {
                // some failures of a commit reach no execution listener
                close();
            }
        }

        /** Spring throws the rollback's failure instead of the listener's exception, so the interrupt flag must be set again. */
        void closeAfterFailedRollback() {
            owesInterrupt |= isGivenUp();
            close();
        }

        void close() {
            watched.ifPresent(WatchedTransaction::end);
            Optional.ofNullable(OPEN.get()).ifPresent(all -> all.remove(status));
            if (owesInterrupt) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
