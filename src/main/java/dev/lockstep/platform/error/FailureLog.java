package dev.lockstep.platform.error;

import dev.lockstep.step.LoggedFailure;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/** Counts failures of one kind and logs at most one per minute, because the same bad row fails again and again. */
public final class FailureLog {
    private static final long PAUSE_NANOS = TimeUnit.MINUTES.toNanos(1);

    private final System.Logger log;
    private final String what;
    private final AtomicLong count = new AtomicLong();
    private final AtomicLong loggedAt = new AtomicLong(System.nanoTime() - PAUSE_NANOS);

    /** @param what the start of the log line */
    public FailureLog(System.Logger log, String what) {
        this.log = log;
        this.what = what;
    }

    /** @param where distinguishes this failure from others of its kind */
    public void add(String where, Throwable why) {
        if (StoppedBean.caused(why)) {
            log.log(System.Logger.Level.DEBUG, what + ": the application is stopping", why);
            return;
        }
        long all = count.incrementAndGet();
        long last = loggedAt.get();
        long now = System.nanoTime();
        if (now - last >= PAUSE_NANOS && loggedAt.compareAndSet(last, now)) {
            log.log(System.Logger.Level.WARNING, LogText.of("%s: %s (%d so far)".formatted(what, where, all)),
                LoggedFailure.withoutPayload(why));
        }
    }

    /** The number of failures since the start. */
    public long count() {
        return count.get();
    }
}
