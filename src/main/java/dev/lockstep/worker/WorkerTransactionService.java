package dev.lockstep.worker;

import jakarta.annotation.PostConstruct;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.transaction.HeuristicMixedException;
import jakarta.transaction.HeuristicRollbackException;
import jakarta.transaction.NotSupportedException;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Begins and ends the JTA transactions of a worker's thread, whatever a handler has done to them. */
@NullMarked
@ApplicationScoped
public class WorkerTransactionService {
    /** A handler may leave transactions open that it has begun. */
    private static final int MAX_OPEN_TRANSACTIONS = 5;
    /**
     * How much later than the {@link Deadline} the server times out. The deadline needs the transaction's locks to reserve the message.
     */
    private static final int GRACE_SECONDS = 2;
    private static final System.Logger LOG = System.getLogger(WorkerTransactionService.class.getName());

    /** Not the UserTransaction: on WildFly, that would enlist a connection that this thread has left open. */
    private TransactionManager transaction;
    @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
    private TransactionSynchronizationRegistry registry;
    /** Reads WildFly's transaction timeout, for which JTA has no method. Null on other servers. */
    private @Nullable Method defaultTimeout;

    @PostConstruct
    void start() {
        transaction = findManager();
        try {
            ClassLoader server = transaction.getClass().getClassLoader();
            defaultTimeout = Class.forName("org.wildfly.transaction.client.ContextTransactionManager", true, server)
                .getMethod("getGlobalDefaultTransactionTimeout");
        } catch (ReflectiveOperationException e) {
            LOG.log(System.Logger.Level.DEBUG, "this server does not tell its transaction timeout", e);
        }
    }

    @SuppressWarnings("BanJNDI") // the names are constants
    private static TransactionManager findManager() {
        for (String name : List.of("java:jboss/TransactionManager", "java:appserver/TransactionManager")) {
            try {
                return InitialContext.doLookup(name);
            } catch (NamingException e) {
                LOG.log(System.Logger.Level.DEBUG, "this server has no " + name, e);
            }
        }
        throw new IllegalStateException("handlers need the transaction manager of WildFly or Payara");
    }

    /** The timeout that applies if a handler has set this one, where zero stands for the server's. Zero if that is unknown. */
    Duration timeout(Duration ofHandler) {
        try {
            return !ofHandler.isZero() || defaultTimeout == null ? ofHandler : Duration.ofSeconds((Integer) defaultTimeout.invoke(null));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** How long after a handler's timeout the server has rolled back by itself. Empty if it may wait for the handler's thread. */
    Optional<Duration> rollbackDelay() {
        return defaultTimeout == null ? Optional.empty() : Optional.of(Duration.ofSeconds(GRACE_SECONDS));
    }

    /** Whether this thread has that transaction, and may commit it. */
    boolean isActive(Object key) {
        return registry.getTransactionStatus() == Status.STATUS_ACTIVE && isCurrent(key);
    }

    /** Whether this thread has that transaction, which has its locks but can only roll back. */
    boolean isMarkedForRollback(Object key) {
        return registry.getTransactionStatus() == Status.STATUS_MARKED_ROLLBACK && isCurrent(key);
    }

    /** Begins a transaction on this thread, after rolling back any that is left on it. */
    void begin(Duration timeout) {
        rollBack();
        try {
            long seconds = timeout(timeout).plusMillis(999).toSeconds();
            transaction.setTransactionTimeout(seconds == 0 ? 0 : (int) Math.min(seconds + GRACE_SECONDS, Integer.MAX_VALUE));
            try {
                transaction.begin();
            } finally {
                transaction.setTransactionTimeout(0);
            }
        } catch (NotSupportedException | SystemException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Begins a transaction and runs its first statements. Rolls back if they fail. */
    <T> T beginWith(Duration timeout, Supplier<T> statements) {
        try {
            begin(timeout);
            return statements.get();
        } catch (RuntimeException | Error e) {
            rollBack();
            throw e;
        }
    }

    /** The key of this thread's transaction. */
    Object key() {
        return registry.getTransactionKey();
    }

    /** Whether this thread has that transaction. */
    boolean isCurrent(Object key) {
        return key.equals(registry.getTransactionKey());
    }

    /** Registers with this thread's transaction. The synchronization learns of the end before the connection returns to the pool. */
    void register(Synchronization synchronization) {
        registry.registerInterposedSynchronization(synchronization);
    }

    void markForRollback() {
        registry.setRollbackOnly();
    }

    /** Throws an {@link IllegalStateException} if the transaction did not commit, or its outcome is unknown */
    void commit() {
        try {
            transaction.commit();
        } catch (RollbackException | HeuristicMixedException | HeuristicRollbackException | SystemException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The key of this thread's transaction, or null without one. */
    @Nullable Object keyOrNull() {
        return registry.getTransactionKey();
    }

    /**
     * Cleans the thread after application code: rolls back a transaction that the code has begun and left open, and resets the timeout
     * that it has set for later ones. Returns whether there was such a transaction.
     *
     * @param own the key of the transaction that the thread had before, or null
     */
    boolean rollBackLeak(@Nullable Object own) {
        Object current = registry.getTransactionKey();
        boolean isLeaked = current != null && !current.equals(own);
        if (isLeaked) {
            rollBack();
        }
        try {
            transaction.setTransactionTimeout(0);
        } catch (SystemException e) {
            throw new IllegalStateException(e);
        }
        return isLeaked;
    }

    /** Leaves the thread without a transaction. */
    void rollBack() {
        for (int i = 0; i < MAX_OPEN_TRANSACTIONS && hasTransaction(); i++) {
            try {
                transaction.rollback();
            } catch (SystemException | RuntimeException e) {
                LOG.log(System.Logger.Level.DEBUG, "a rollback failed; the transaction has ended or will time out", e);
            }
        }
    }

    private boolean hasTransaction() {
        try {
            return transaction.getStatus() != Status.STATUS_NO_TRANSACTION;
        } catch (SystemException e) {
            return false;
        }
    }
}
