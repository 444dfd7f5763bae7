package dev.lockstep.platform.job;

import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Spaces repeated work by what it costs. Of its last two runs the shorter one counts, so a single slow run postpones nothing. */
@NullMarked
public final class Pace {
    private static final long MAX_PAUSE_NANOS = TimeUnit.MINUTES.toNanos(10);

    private final LongSupplier nanos;
    private long endedAt;
    private long lastTook;
    private long cost;

    public Pace(LongSupplier nanos) {
        this.nanos = nanos;
        endedAt = nanos.getAsLong();
    }

    /** Whether the work has rested so many times as long as it takes, or for ten minutes. */
    public synchronized boolean hasRested(long times) {
        return nanos.getAsLong() - endedAt >= Math.min(cost * times, MAX_PAUSE_NANOS);
    }

    /** Whether the work has rested so many times as long as its last run took, however unusual that run was. */
    public synchronized boolean hasRestedFromLastRun(long times) {
        return nanos.getAsLong() - endedAt >= lastTook * times;
    }

    /** Runs the work, and counts its time even if it fails. */
    public void run(Runnable work) {
        long start = nanos.getAsLong();
        try {
            work.run();
        } finally {
            ended(start);
        }
    }

    private synchronized void ended(long start) {
        endedAt = nanos.getAsLong();
        cost = Math.min(lastTook, endedAt - start);
        lastTook = endedAt - start;
    }
}
