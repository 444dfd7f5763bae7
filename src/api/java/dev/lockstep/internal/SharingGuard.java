package dev.lockstep.internal;

import org.jspecify.annotations.NullMarked;

/**
 * Keeps calls to Lockstep that commit by themselves out of shared transactions. Such a call does not see what earlier messages have sent,
 * and its effect would remain when the failure of another message rolls back.
 *
 * @deprecated only the libraries of 1.2.0 use it
 */
@Deprecated(since = "1.4.0")
@NullMarked
public final class SharingGuard {
    /** Not a resource of the transaction, because that may be suspended during the call. */
    private static final ThreadLocal<SharingGuard> CURRENT = new ThreadLocal<>();

    private final Runnable check;
    private volatile boolean isClosed;

    private SharingGuard(Runnable check) {
        this.check = check;
    }

    /**
     * Guards the transaction of this thread until {@link #close}.
     *
     * @param check ends the sharing in the first message. In a later one, it prevents the commit and throws
     */
    public static SharingGuard open(Runnable check) {
        SharingGuard guard = new SharingGuard(check);
        CURRENT.set(guard);
        return guard;
    }

    /** Must precede each such call, on the application's thread. Throws if the message has to run again in a transaction of its own. */
    public static void beforeSeparateCall() {
        SharingGuard guard = CURRENT.get();
        if (guard != null && !guard.isClosed) {
            guard.check.run();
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
