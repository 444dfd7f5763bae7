package dev.lockstep.spring;

import dev.lockstep.client.internal.OwnTransactions;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.dao.DataAccessResourceFailureException;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Keeps Lockstep's interrupt from committing half a transaction, since Spring commits at a checked exception. The transactions that a
 * listener has open when its call is given up lose their connections, and cannot commit. Those that it begins later are not interrupted.
 *
 * <p>This must be the first execution listener of a manager, so that no exception of another one hides the end of a transaction.
 */
@NullMarked
final class CallTransactions implements TransactionExecutionListener {
    static final CallTransactions LISTENER = new CallTransactions();

    private static final ThreadLocal<@Nullable Map<TransactionExecution, Open>> OPEN = new ThreadLocal<>();

    private CallTransactions() {
    }

    @Override
    public void beforeBegin(TransactionExecution transaction) {
        // a savepoint ends with its transaction, and a reactive transaction belongs to no thread
        if (transaction.isNewTransaction() && transaction instanceof DefaultTransactionStatus status) {
            OwnTransactions.ofThisThread().ifPresent(call -> {
                Map<TransactionExecution, Open> all = Objects.requireNonNullElseGet(OPEN.get(), HashMap::new);
                all.put(status, new Open(call, status));
                OPEN.set(all);
            });
        }
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
        find(transaction).ifPresent(failure == null ? Open::watchConnection : Open::close);
    }

    @Override
    public void beforeCommit(TransactionExecution transaction) {
        if (find(transaction).filter(Open::isGivenUp).isPresent()) {
            // no TransactionException: after one of those, Spring does not roll back
            throw new DataAccessResourceFailureException("nothing was committed: a timeout or a shutdown has interrupted the listener");
        }
    }

    @Override
    public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
        find(transaction).ifPresent(Open::close);
    }

    @Override
    public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
        find(transaction).ifPresent(Open::close);
    }

    private static Optional<Open> find(TransactionExecution transaction) {
        return Optional.ofNullable(OPEN.get()).map(all -> all.get(transaction));
    }

    private static final class Open implements TransactionSynchronization {
        private final OwnTransactions call;
        private final DefaultTransactionStatus status;
        private volatile TransactionConnection connection = TransactionConnection.NONE;
        private final Runnable ending = this::disconnect;
        private final boolean isBegunInTime;
        private final boolean defersInterrupt;

        Open(OwnTransactions call, DefaultTransactionStatus status) {
            this.call = call;
            this.status = status;
            this.isBegunInTime = call.add(ending);
            this.defersInterrupt = !isBegunInTime && Thread.interrupted();
        }

        private void disconnect() {
            connection.disconnect();
        }

        boolean isGivenUp() {
            return isBegunInTime && call.isGivenUp();
        }

        void watchConnection() {
            connection = TransactionConnection.of(status);
            if (status.isNewSynchronization()) {
                TransactionSynchronizationManager.registerSynchronization(this);
            }
            if (isGivenUp()) {
                // it was waiting for its connection
                disconnect();
            }
        }

        /** Some failures reach no execution listener. A commit does, after the callbacks that may hang while they hold the connection. */
        @Override
        public void afterCompletion(int outcome) {
            if (outcome != STATUS_COMMITTED) {
                close();
            }
        }

        void close() {
            call.remove(ending);
            Optional.ofNullable(OPEN.get()).ifPresent(all -> all.remove(status));
            if (defersInterrupt) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
