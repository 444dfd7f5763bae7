package dev.lockstep.worker;

import dev.lockstep.internal.CallState;
import dev.lockstep.internal.TransactionStarts;
import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.database.CalledOnce;
import jakarta.annotation.PreDestroy;
import jakarta.annotation.Resource;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.transaction.RollbackException;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Rolls back the transactions that a handler has open when its call is interrupted. The container would commit them, because an
 * {@link InterruptedException} is a checked exception.
 *
 * <p>Their commit fails. If they were marked at the interrupt, an EJB could return normally, and its caller would take the work for done.
 */
@NullMarked
@ServerWide
@ApplicationScoped
public class OwnTransactions {
    private static final System.Logger LOG = System.getLogger(OwnTransactions.class.getName());

    @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
    private TransactionSynchronizationRegistry registry;
    private AutoCloseable wildFly = () -> { };

    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        try {
            wildFly = TransactionStarts.followWildFly(registry.getClass().getClassLoader());
        } catch (ClassNotFoundException onAnotherServer) {
            LOG.log(System.Logger.Level.DEBUG, "this is no WildFly", onAnotherServer);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Lockstep cannot see the transactions of handlers on this version of WildFly", e);
        }
    }

    @PreDestroy
    void stop() {
        try {
            wildFly.close();
        } catch (Exception e) {
            LOG.log(System.Logger.Level.WARNING, "WildFly keeps Lockstep's listener for transactions", e);
        }
    }

    /** Runs the code of a call, on its thread. */
    <T> T during(CallState call, Supplier<T> code) {
        Set<Transaction> open = ConcurrentHashMap.newKeySet();
        return TransactionStarts.observe(begun -> watch(call, begun, open), code);
    }

    private void watch(CallState call, Transaction begun, Set<Transaction> open) {
        try {
            if (begun.getStatus() == Status.STATUS_ACTIVE && open.add(begun)) {
                begun.registerSynchronization(CalledOnce.after(status -> open.remove(begun)));
                // the interrupt may have come while the thread did not wait, and then it has yet to strike
                if (call.unlessAbandoned(() -> true) || Thread.currentThread().isInterrupted()) {
                    begun.registerSynchronization(CalledOnce.before(() -> checkAroundFlush(call)));
                }
            }
        } catch (RollbackException | SystemException | IllegalStateException e) {
            LOG.log(System.Logger.Level.DEBUG, "a transaction is ending already", e);
        }
    }

    private void checkAroundFlush(CallState call) {
        check(call);
        if (!registry.getRollbackOnly()) {
            registry.registerInterposedSynchronization(CalledOnce.before(() -> check(call)));
        }
    }

    /** After a {@code setRollbackOnly} in this phase, WildFly would roll back twice, and log that the second time has failed. */
    private static void check(CallState call) {
        if (call.isAbandoned()) {
            throw new IllegalStateException("the transaction rolls back, because a timeout or a shutdown has interrupted its handler");
        }
    }
}
