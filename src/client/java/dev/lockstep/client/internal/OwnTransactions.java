package dev.lockstep.client.internal;

import dev.lockstep.internal.CallState;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The open transactions that one call of a handler has begun itself. A framework reports them, and they end if the call is given up. */
@NullMarked
public final class OwnTransactions {
    private static final ThreadLocal<@Nullable OwnTransactions> OF_THREAD = new ThreadLocal<>();

    private final CallState call;
    /** The innermost comes first. The lock of the call guards it. */
    private final Deque<Runnable> endings = new ArrayDeque<>(2);
    private volatile boolean isGivenUp;

    public OwnTransactions(CallState call) {
        this.call = call;
    }

    /** Empty unless this thread is in a call. */
    public static Optional<OwnTransactions> ofThisThread() {
        return Optional.ofNullable(OF_THREAD.get());
    }

    public void bindToThread() {
        OF_THREAD.set(this);
    }

    public static void unbindFromThread() {
        OF_THREAD.remove();
    }

    /**
     * Adds a transaction.
     *
     * @param ending runs in another thread if the call is given up, before its interrupt
     * @return false, with nothing done, if the call has been given up and interrupted already
     */
    public boolean add(Runnable ending) {
        return call.unlessAbandoned(() -> !isGivenUp && endings.offerFirst(ending));
    }

    /** Must precede the return of the connection to its pool. It waits for a thread that is ending the transaction. */
    public void remove(Runnable ending) {
        call.unlessAbandoned(() -> endings.remove(ending));
    }

    public boolean isGivenUp() {
        return isGivenUp || call.isAbandoned();
    }

    /** The caller holds the lock of the call until it has interrupted the thread. */
    public void endAll() {
        isGivenUp = true;
        endings.forEach(Runnable::run);
    }
}
