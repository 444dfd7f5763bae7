package dev.lockstep.internal;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps calls to Lockstep that commit by themselves out of shared transactions. Such a call does not see what earlier messages have sent,
 * and its effect would remain when the failure of another message rolls back.
 */
@NullMarked
public final class SharingGuard {
    /** Not a resource of the transaction, because that may be suspended during the call. */
    private static final ThreadLocal<SharingGuard> CURRENT = new ThreadLocal<>();

    private final BooleanSupplier refusesCall;
    private volatile boolean isClosed;

    private SharingGuard(BooleanSupplier refusesCall) {
        this.refusesCall = refusesCall;
    }

    /**
     * Guards the transaction of this thread until {@link #close}.
     *
     * @param refusesCall in the first message it ends the sharing and returns false. In a later one it prevents the commit
     */
    public static SharingGuard open(BooleanSupplier refusesCall) {
        SharingGuard guard = new SharingGuard(refusesCall);
        CURRENT.set(guard);
        return guard;
    }

    /** Must precede each such call, on the application's thread. Throws if the message has to run again in a transaction of its own. */
    public static void beforeSeparateCall() {
        SharingGuard guard = CURRENT.get();
        if (guard != null && !guard.isClosed && guard.refusesCall.getAsBoolean()) {
            throw new IllegalStateException("this call cannot join a shared transaction, so its messages run again one by one");
        }
    }

    /** May be repeated, and called by any thread. */
    public void close() {
        isClosed = true;
        if (equals(CURRENT.get())) {
            CURRENT.remove();
        }
    }
}
