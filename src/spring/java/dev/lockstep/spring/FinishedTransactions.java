package dev.lockstep.spring;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.core.PriorityOrdered;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.JdbcTransactionObjectSupport;
import org.springframework.transaction.TransactionExecution;
import org.springframework.transaction.TransactionExecutionListener;
import org.springframework.transaction.support.DefaultTransactionStatus;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * Knows the transactions of this thread that have committed or rolled back, and whose event listeners are running. Their connections are
 * still bound to the thread, and look like those of open transactions. Read-only transactions are left out, because they cannot push.
 */
@NullMarked
final class FinishedTransactions implements TransactionExecutionListener {
    static final FinishedTransactions LISTENER = new FinishedTransactions();

    private static final ThreadLocal<List<Watch>> FINISHED = ThreadLocal.withInitial(ArrayList::new);

    /** Runs before the synchronizations of the application. */
    private record Watch(TransactionExecution transaction, ConnectionHolder connection)
        implements TransactionSynchronization, PriorityOrdered {
        @Override
        public int getOrder() {
            return HIGHEST_PRECEDENCE;
        }

        @Override
        public void afterCompletion(int outcome) {
            if (outcome != STATUS_UNKNOWN) {
                FINISHED.get().add(this);
            }
        }
    }

    private FinishedTransactions() {
    }

    static boolean hasAny() {
        return current().findAny().isPresent();
    }

    /** Whether the thread's connection to this database belongs to such a transaction. */
    static boolean holdsConnectionTo(DataSource database) {
        return current().anyMatch(one -> one.connection().equals(TransactionSynchronizationManager.getResource(database)));
    }

    private static Stream<Watch> current() {
        // the exception of another execution listener may have kept an old entry
        return FINISHED.get().stream().filter(one -> !one.transaction().isCompleted());
    }

    @Override
    public void afterBegin(TransactionExecution transaction, @Nullable Throwable failure) {
        if (failure == null && transaction instanceof DefaultTransactionStatus status && status.isNewTransaction()
                && status.isNewSynchronization() && !status.isReadOnly()
                && status.getTransaction() instanceof JdbcTransactionObjectSupport jdbc && jdbc.hasConnectionHolder()) {
            TransactionSynchronizationManager.registerSynchronization(new Watch(status, jdbc.getConnectionHolder()));
        }
    }

    @Override
    public void afterCommit(TransactionExecution transaction, @Nullable Throwable failure) {
        forget(transaction);
    }

    @Override
    public void afterRollback(TransactionExecution transaction, @Nullable Throwable failure) {
        forget(transaction);
    }

    private static void forget(TransactionExecution transaction) {
        FINISHED.get().removeIf(one -> one.transaction().equals(transaction) || one.transaction().isCompleted());
    }
}
