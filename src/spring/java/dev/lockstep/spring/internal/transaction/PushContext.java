package dev.lockstep.spring.internal.transaction;

import java.sql.Connection;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import javax.sql.DataSource;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.dao.InvalidDataAccessApiUsageException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.ConnectionHolder;
import org.springframework.jdbc.datasource.DataSourceTransactionManager;
import org.springframework.jdbc.datasource.SimpleConnectionHandle;
import org.springframework.transaction.event.TransactionalApplicationListener;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

/**
 * The state of this thread's transaction on a data source, which decides who commits a push. It is the only door to the rules after a
 * commit: the template, JMS and the recording ask here, and know none of the classes behind it.
 */
@NullMarked
public sealed interface PushContext {
    /** Nothing would commit it, so a push is refused. */
    record None() implements PushContext {
    }

    /** A transaction manager commits the push. */
    record Managed(ThreadTransactions.Tracked transaction) implements PushContext {
    }

    /** The same for a manager that reports nothing to the starter, because it is no bean. */
    record Untracked() implements PushContext {
    }

    /** The push comes from an {@code afterCommit} callback itself, so it commits at once, with the SQL before it. */
    record DirectlyInCallback(ThreadTransactions.Tracked transaction) implements PushContext {
    }

    /** Such a callback has called a method, whose pushes commit when it ends, or a template, whose pushes wait for the next commit. */
    record InCallback(ThreadTransactions.Tracked transaction) implements PushContext {
    }

    /** The push comes from an event listener of a finished transaction, outside any new one, so it commits by itself. */
    record SelfCommitting(FinishedConnection finished) implements PushContext {
    }

    /** A method has joined a finished transaction, so its pushes commit when it ends. */
    record Joined(JoinedMethod method) implements PushContext {
    }

    /** What is left to do when a {@code @Transactional} method ends. */
    interface MethodEnd {
        /** @param hasFailed whether Spring would roll back a transaction of the method's own */
        void end(BooleanSupplier hasFailed);
    }

    /** Whether the push is part of a transaction that Spring has begun. */
    default boolean hasManager() {
        return switch (this) {
            case Managed _, Untracked _, InCallback _ -> true;
            case None _, DirectlyInCallback _, SelfCommitting _, Joined _ -> false;
        };
    }

    /** Whether there are rows that a JMS send or ack can commit with. */
    default boolean admitsJms() {
        return switch (this) {
            case Managed(var transaction) -> !transaction.isReadOnly();
            case Untracked _, Joined _ -> !TransactionSynchronizationManager.isCurrentTransactionReadOnly();
            case None _, DirectlyInCallback _, InCallback _, SelfCommitting _ -> false;
        };
    }

    /** An object that stands for the transaction. Each has a connection holder, but the methods that join a finished one share theirs. */
    default Optional<Object> identity(DataSource database) {
        return switch (this) {
            case Joined(var method) -> Optional.of(method);
            case None _, Managed _, Untracked _, DirectlyInCallback _, InCallback _, SelfCommitting _ ->
                Optional.ofNullable(TransactionSynchronizationManager.getResource(database));
        };
    }

    /** Registers a synchronization with whoever commits, in a context that {@link #admitsJms admits JMS}. */
    default void register(TransactionSynchronization synchronization) {
        switch (this) {
            case Managed(var transaction) -> transaction.register(synchronization);
            case Untracked _ -> TransactionSynchronizationManager.registerSynchronization(synchronization);
            case Joined(var method) -> method.add(synchronization);
            case None _, DirectlyInCallback _, InCallback _, SelfCommitting _ ->
                throw new IllegalStateException("no transaction is open");
        }
    }

    /** Stops the commit if this veto is raised by then. A callback comes too late for a veto, so whoever commits its work checks too. */
    default void rollBackIf(SessionVeto veto, DataSource database) {
        register(veto);
        switch (this) {
            case Managed _ -> CommitCheck.of(database);
            case Untracked _ -> {
                CommitCheck.of(database);
                LatePushes.watch(database).ifPresent(late -> late.undoIf(veto));
            }
            case Joined(var method) -> method.undoIf(veto);
            case None _, DirectlyInCallback _, InCallback _, SelfCommitting _ -> { }
        }
    }

    /** Tells after the transaction whether a veto has undone the work of its callbacks, although Spring reports a commit. */
    default BooleanSupplier watchLateVeto(DataSource database) {
        Optional<LatePushes> late = switch (this) {
            case Untracked _ -> LatePushes.watch(database);
            case None _, Managed _, DirectlyInCallback _, InCallback _, SelfCommitting _, Joined _ -> Optional.empty();
        };
        return () -> late.filter(LatePushes::wasUndone).isPresent();
    }

    /** Stops the commit after a failed JMS send, which aborts neither a joined method nor any transaction under autosave. */
    default void noteFailedSend(DataSource database) {
        switch (this) {
            case Joined(var method) -> method.add(new SessionVeto(new AtomicBoolean(true)));
            case None _, Managed _, Untracked _, DirectlyInCallback _, InCallback _, SelfCommitting _ -> preventCommit(database);
        }
    }

    /** Called after a failed push: neither a timeout between two statements nor an error under autosave aborts the transaction. */
    default void preventCommit(DataSource database) {
        if (hasManager() && !CommitCheck.of(database).readIsAborted()) {
            CommitCheck.of(database).setRollbackOnly();
        }
    }

    /** Called after a push of the template. A JMS send that has joined commits no earlier than its session allows. */
    default void endPush() {
        switch (this) {
            case Joined(var method) -> method.commitIfDirectlyInCallback();
            case None _, Managed _, Untracked _, DirectlyInCallback _, InCallback _, SelfCommitting _ -> { }
        }
    }

    /** Refuses a message after the commit that would be stored without the entities before it. These stay attached for the request. */
    default void requireEntities(DataSource database) {
        boolean areLost = switch (this) {
            case SelfCommitting(var finished) -> finished.entities().areChanged();
            // with autocommit, a callback has no context, and its JMS send goes alone
            case DirectlyInCallback _, InCallback _, None _ -> isInWritableCallback(database) && new LateEntities(database).areChanged();
            // a joined method checks at its end
            case Managed _, Untracked _, Joined _ -> false;
        };
        if (areLost) {
            throw new InvalidDataAccessApiUsageException("nothing was sent: the transaction has finished, so the JPA changes after it"
                + " cannot be written. Make them in a method with @Transactional(propagation = REQUIRES_NEW)");
        }
    }

    private static boolean isInWritableCallback(DataSource database) {
        return TransactionSynchronizationManager.getResource(database) instanceof ConnectionHolder holder
            && ThreadTransactions.owning(holder).filter(one -> one.hasCommitted() && !one.isReadOnly()).isPresent();
    }

    /** Called at the start of each {@code @Transactional} method. There is usually nothing to do at its end. */
    static MethodEnd beginMethod() {
        List<MethodEnd> ends = Stream.concat(FinishedConnection.beginMethod(), CallbackMethod.begin()).toList();
        return hasFailed -> ends.forEach(one -> one.end(hasFailed));
    }

    /** Lets the transactional ones among these event listeners report where they begin and end. */
    static void watch(Collection<ApplicationListener<?>> listeners) {
        TransactionalApplicationListener.SynchronizationCallback bounds = new TransactionalApplicationListener.SynchronizationCallback() {
            @Override
            public void preProcessEvent(ApplicationEvent event) {
                FinishedConnection.all().forEach(FinishedConnection::beginListener);
            }

            @Override
            public void postProcessEvent(ApplicationEvent event, @Nullable Throwable failure) {
                FinishedConnection.all().forEach(FinishedConnection::endListener);
            }
        };
        for (ApplicationListener<?> listener : listeners) {
            if (listener instanceof TransactionalApplicationListener<?> transactional) {
                transactional.addCallback(bounds);
            }
        }
    }

    /** Whether a transaction on this data source may still write, although another manager's transaction hides it from JMS. */
    static boolean mayStillWrite(DataSource database) {
        return switch (TransactionSynchronizationManager.getResource(database)) {
            case FinishedConnection finished -> finished.hidesMethod() && !finished.transaction().isReadOnly();
            case ConnectionHolder holder ->
                ThreadTransactions.owning(holder).filter(open -> !open.hasCommitted() && !open.isReadOnly()).isPresent();
            case null, default -> false;
        };
    }

    /** Whether the event listeners of a transaction are running, on any data source. */
    static boolean followsTransaction() {
        return FinishedConnection.all().findAny().isPresent();
    }

    /** The same for a transaction that was not read-only. */
    static boolean followsWritableTransaction() {
        return FinishedConnection.all().anyMatch(finished -> !finished.transaction().isReadOnly());
    }

    static PushContext of(DataSource database) {
        Object bound = TransactionSynchronizationManager.getResource(database);
        if (bound instanceof FinishedConnection finished) {
            return finished.transaction().isReadOnly() ? new None()
                : finished.method().<PushContext>map(Joined::new)
                    .orElseGet(() -> finished.hidesMethod() ? new None() : new SelfCommitting(finished));
        }
        if (!(bound instanceof ConnectionHolder holder) || !TransactionSynchronizationManager.isActualTransactionActive()
                || !TransactionSynchronizationManager.isSynchronizationActive()) {
            return new None();
        }
        return ThreadTransactions.owning(holder)
            .map(transaction -> transaction.hasCommitted() ? ofCallback(database, transaction) : new Managed(transaction))
            .orElseGet(() -> isOfAManager(database, holder) ? new Untracked() : new None());
    }

    private static PushContext ofCallback(DataSource database, ThreadTransactions.Tracked transaction) {
        if (hasAutocommit(database)) {
            return new None();
        }
        return !transaction.isReadOnly() && !transaction.isSuspended() && CallbackStack.isDirectlyInCallback()
            ? new DirectlyInCallback(transaction) : new InCallback(transaction);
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
