package dev.lockstep.platform.database;

import jakarta.transaction.Synchronization;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.IntConsumer;
import org.jspecify.annotations.NullMarked;

/**
 * A synchronization that runs its action at most once, even if it is registered during a commit. If an XA resource has joined since that
 * commit began, as the store of EJB timers does with its flush, Payara calls each method twice: for its local transaction, and for the
 * distributed one.
 */
@NullMarked
public final class CalledOnce implements Synchronization {
    private final Runnable before;
    private final IntConsumer after;
    private final AtomicBoolean beforeWasCalled = new AtomicBoolean();
    private final AtomicBoolean afterWasCalled = new AtomicBoolean();

    private CalledOnce(Runnable before, IntConsumer after) {
        this.before = before;
        this.after = after;
    }

    public static Synchronization before(Runnable action) {
        return new CalledOnce(action, status -> { });
    }

    /** @param action gets the transaction's {@link jakarta.transaction.Status} */
    public static Synchronization after(IntConsumer action) {
        return new CalledOnce(() -> { }, action);
    }

    @Override
    public void beforeCompletion() {
        if (!beforeWasCalled.getAndSet(true)) {
            before.run();
        }
    }

    @Override
    public void afterCompletion(int status) {
        if (!afterWasCalled.getAndSet(true)) {
            after.accept(status);
        }
    }
}
