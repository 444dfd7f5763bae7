package dev.lockstep.platform.database;

import jakarta.transaction.Synchronization;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/**
 * For a synchronization that may be registered during a commit. If an XA resource has joined since that commit began, as the store of EJB
 * timers does with its flush, Payara calls each method twice: for its local transaction, and for the distributed one.
 */
@NullMarked
public final class CalledOnce implements Synchronization {
    private final Synchronization target;
    private final AtomicBoolean hasBegun = new AtomicBoolean();
    private final AtomicBoolean hasEnded = new AtomicBoolean();

    public CalledOnce(Synchronization target) {
        this.target = target;
    }

    @Override
    public void beforeCompletion() {
        if (!hasBegun.getAndSet(true)) {
            target.beforeCompletion();
        }
    }

    @Override
    public void afterCompletion(int status) {
        if (!hasEnded.getAndSet(true)) {
            target.afterCompletion(status);
        }
    }
}
