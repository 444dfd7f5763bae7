package dev.lockstep.platform.database;

import jakarta.transaction.Synchronization;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/**
 * Calls each method of a synchronization at most once. One that is registered during a commit needs this. If an XA resource has joined
 * since that commit began, as the store of EJB timers does with its flush, Payara calls each method twice: for its local transaction, and
 * for the distributed one.
 */
@NullMarked
public final class CalledOnce implements Synchronization {
    private final Synchronization target;
    private final AtomicBoolean beforeWasCalled = new AtomicBoolean();
    private final AtomicBoolean afterWasCalled = new AtomicBoolean();

    public CalledOnce(Synchronization target) {
        this.target = target;
    }

    @Override
    public void beforeCompletion() {
        if (!beforeWasCalled.getAndSet(true)) {
            target.beforeCompletion();
        }
    }

    @Override
    public void afterCompletion(int status) {
        if (!afterWasCalled.getAndSet(true)) {
            target.afterCompletion(status);
        }
    }
}
