package dev.lockstep.jms.adapter;

import dev.lockstep.jms.broker.Provider;
import dev.lockstep.worker.spi.ApplicationFaults;
import dev.lockstep.worker.spi.DataSourceAdvice;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionManager;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import javax.naming.InitialContext;
import javax.naming.NamingException;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Finds the second data sources of applications that have messages in their transactions. It reads what an application declares. On WildFly
 * it also reads what each transaction has enlisted, which finds a data source that code has looked up. An application is known by its class
 * loader.
 */
@NullMarked
final class DataSourceWatch {
    private final TransactionSynchronizationRegistry transactions;
    private final Map<ClassLoader, String> names = Collections.synchronizedMap(new WeakHashMap<>());
    /** Null on a server that does not show what is enlisted. */
    private volatile @Nullable TransactionManager wildFly;
    private volatile boolean hasLookedForWildFly;

    DataSourceWatch(TransactionSynchronizationRegistry transactions) {
        this.transactions = transactions;
    }

    /** Must run in the context of the application. */
    void inspect(ClassLoader application, Set<Class<?>> beans) {
        names.put(application, DataSourceAdvice.inspect(application, beans));
    }

    /** The application has no bean any more, and may be gone. */
    void forget(ClassLoader application) {
        names.remove(application);
        ApplicationFaults.withdraw(application);
    }

    /** The calling application sends or receives in its transaction. */
    void watchCaller() {
        ClassLoader application = Thread.currentThread().getContextClassLoader();
        if (application != null) {
            if (!names.containsKey(application)) {
                inspect(application, Set.of());
            }
            watch(application);
        }
    }

    /** Looks at the thread's transaction when that has ended, because JPA may take its connection during the commit. */
    void watch(ClassLoader application) {
        TransactionManager manager = wildFly();
        if (manager == null || transactions.getTransactionStatus() != Status.STATUS_ACTIVE || transactions.getResource(this) != null) {
            return;
        }
        try {
            Transaction outer = manager.getTransaction();
            Object narayana = outer.getClass().getMethod("getProviderInterface", Class.class).invoke(outer, Transaction.class);
            transactions.putResource(this, application);
            transactions.registerInterposedSynchronization(new Enlisted(application, narayana));
        } catch (ReflectiveOperationException e) {
            giveUp(e);
        } catch (SystemException | IllegalStateException e) {
            Provider.LOG.log(System.Logger.Level.DEBUG, "a transaction is ending, and is not watched", e);
        }
    }

    @SuppressWarnings("BanJNDI")
    private @Nullable TransactionManager wildFly() {
        if (!hasLookedForWildFly) {
            try {
                wildFly = InitialContext.doLookup("java:jboss/TransactionManager");
            } catch (NamingException | RuntimeException e) {
                Provider.LOG.log(System.Logger.Level.DEBUG, "this server is no WildFly", e);
            }
            hasLookedForWildFly = true;
        }
        return wildFly;
    }

    private void giveUp(Exception why) {
        wildFly = null;
        Provider.LOG.log(System.Logger.Level.WARNING, "This WildFly does not show the data sources of a transaction, so only those that"
            + " applications declare are checked", why);
    }

    private final class Enlisted implements Synchronization {
        private final ClassLoader application;
        private final Object transaction;

        Enlisted(ClassLoader application, Object transaction) {
            this.application = application;
            this.transaction = transaction;
        }

        @Override
        public void beforeCompletion() {
            // more may be enlisted after this
        }

        @Override
        public void afterCompletion(int status) {
            try {
                Map<?, ?> resources = (Map<?, ?>) transaction.getClass().getMethod("getResources").invoke(transaction);
                String name = names.get(application);
                // an application that has tried two without XA has only its own in a transaction that failed
                if (name != null && (resources.size() > 1 || status != Status.STATUS_COMMITTED)) {
                    for (Object resource : resources.keySet().toArray()) {
                        report(name, resource);
                    }
                }
            } catch (ReflectiveOperationException | RuntimeException e) {
                giveUp(e);
            }
        }

        private void report(String name, Object resource) {
            try {
                if (resource.getClass().getMethod("getJndiName").invoke(resource) instanceof String source) {
                    DataSourceAdvice.used(application, name, source);
                }
            } catch (ReflectiveOperationException e) {
                Provider.LOG.log(System.Logger.Level.TRACE, "a resource without a JNDI name, such as a cache, is no data source", e);
            }
        }
    }
}
