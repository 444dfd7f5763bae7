package dev.lockstep.spring;

import java.sql.Connection;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.SimpleConnectionHandle;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/** The state of this thread's transaction on a data source, which decides who commits a push. */
@NullMarked
sealed interface PushContext {
    /** Nothing would commit it, so a push is refused. */
    record None() implements PushContext {
    }

    /** A transaction manager commits the push. In an {@code afterCommit} callback, the starter commits it with the callback's SQL. */
    record Managed(ThreadTransactions.Tracked transaction) implements PushContext {
    }

    /** The same for a manager that reports nothing to the starter, because it is no bean. */
    record Untracked() implements PushContext {
    }

    /** The push comes from an event listener of a finished transaction, outside any new one, so it commits by itself. */
    record SelfCommitting(ThreadTransactions.Tracked transaction) implements PushContext {
    }

    /** A method has joined a finished transaction, so its pushes commit when it ends. */
    record Joined(JoinedMethod method) implements PushContext {
    }

    /** Whether the push is part of a transaction that Spring has begun. */
    default boolean hasManager() {
        return this instanceof Managed || this instanceof Untracked;
    }

    /** Whether the push comes from an {@code afterCommit} callback of a tracked transaction. */
    default boolean isInCallback() {
        return this instanceof Managed managed && managed.transaction().hasCommitted();
    }

    static PushContext of(DataSource database) {
        Object bound = TransactionSynchronizationManager.getResource(database);
        if (bound instanceof FinishedConnection finished) {
            return finished.transaction().isReadOnly() ? new None()
                : finished.method().<PushContext>map(Joined::new)
                    .orElseGet(() -> finished.hidesMethod() ? new None() : new SelfCommitting(finished.transaction()));
        }
        if (!(bound instanceof ConnectionHolder holder) || !TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.isSynchronizationActive()) {
            return new None();
        }
        return ThreadTransactions.owning(holder)
            .<PushContext>map(transaction -> transaction.hasCommitted() && hasAutocommit(database) ? new None() : new Managed(transaction))
            .orElseGet(() -> isOfAManager(database, holder) ? new Untracked() : new None());
    }

    /** JPA switches the pool's autocommit on again before the callbacks, so their SQL and their pushes cannot commit together. */
    private static boolean hasAutocommit(DataSource database) {
        return Boolean.TRUE.equals(new JdbcTemplate(database).execute(Connection::getAutoCommit));
    }

    /** False for a connection that a {@code JdbcTemplate} has merely bound to the transaction of another data source. */
    private static boolean isOfAManager(DataSource database, ConnectionHolder holder) {
        boolean isOfJpa = holder.getConnectionHandle() != null && !(holder.getConnectionHandle() instanceof SimpleConnectionHandle);
        return isOfJpa || hasJdbcTransaction(database) || ThreadTransactions.isInJta();
    }

    /** Subclasses a transaction manager, because only that can read this from a connection holder. */
    static boolean hasJdbcTransaction(DataSource database) {
        return new DataSourceTransactionManager(database) {
            boolean hasTransaction() {
                return isExistingTransaction(doGetTransaction());
            }
        }.hasTransaction();
    }
}
