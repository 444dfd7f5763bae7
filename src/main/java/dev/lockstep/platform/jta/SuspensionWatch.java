package dev.lockstep.platform.jta;

import jakarta.transaction.SystemException;
import jakarta.transaction.Transaction;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Notices when the application suspends a transaction, as for {@code REQUIRES_NEW}, and can keep the new transaction from committing. JTA
 * has no listeners for that, so each server needs its own {@link ServerHook}. Without one, every transaction counts as suspended.
 */
@NullMarked
public final class SuspensionWatch implements ServerHook.Listener {
    /** The containers suspend to create a bean. Lockstep does to enter a request, and to commit a batch that has the calls of others. */
    private static final List<String> EXEMPT_CALLERS = List.of("org.jboss.as.ejb3.tx.LifecycleCMTTxInterceptor",
        "com.sun.ejb.containers.AbstractSingletonContainer$SingletonContextFactory",
        "com.sun.ejb.containers.StatelessSessionContainer$SessionContextFactory",
        "dev.lockstep.worker.spi.HandlerDeployment.enterTransaction",
        "dev.lockstep.platform.batch.", "dev.lockstep.platform.database.Transactions");

    private final BooleanSupplier refusesNew;
    private ServerHook hook = () -> { };
    private boolean wasSuspended;

    /** {@code refusesNew} is asked when the application begins another transaction. If true, that one is marked for rollback. */
    public SuspensionWatch(Transaction transaction, BooleanSupplier refusesNew) {
        this.refusesNew = refusesNew;
        try {
            hook = WildFlyHook.fits(transaction) ? new WildFlyHook(transaction, this) : new PayaraHook(transaction, this);
        } catch (ReflectiveOperationException unknownServer) {
            wasSuspended = true;
        }
    }

    public boolean wasSuspended() {
        return wasSuspended;
    }

    /** WildFly suspends a transaction to commit it. After this call, the stack is no longer searched for who did. */
    public void expectCommit() {
        wasSuspended = true;
    }

    /** Records a second transaction that no hook reports, for example on another thread. Returns whether it must not begin. */
    public boolean refusesUnreported() {
        suspended();
        return !isExempt() && refusesNew.getAsBoolean();
    }

    /** Must be called by the transaction's thread before it begins another transaction of its own. */
    public void close() {
        try {
            hook.remove();
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public void suspended() {
        wasSuspended = wasSuspended || !isExempt();
    }

    @Override
    public void begun(Transaction second) throws SystemException {
        if (!isExempt() && refusesNew.getAsBoolean()) {
            second.setRollbackOnly();
        }
    }

    private static boolean isExempt() {
        return StackWalker.getInstance().walk(frames -> frames.map(frame -> frame.getClassName() + "." + frame.getMethodName())
            .anyMatch(caller -> EXEMPT_CALLERS.stream().anyMatch(caller::startsWith)));
    }
}
