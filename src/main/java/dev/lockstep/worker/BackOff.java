package dev.lockstep.worker;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Pauses a handler whose calls fail until somebody changes its setup. Each pause is as long as the failures have lasted so far. */
@NullMarked
final class BackOff {
    private static final long SHORTEST = Duration.ofSeconds(1).toNanos();
    private static final long LONGEST = Duration.ofMinutes(1).toNanos();

    private final LongSupplier nanos;
    private long failingSince;
    private volatile long end;

    BackOff(LongSupplier nanos) {
        this.nanos = nanos;
        end = nanos.getAsLong() - LONGEST;
    }

    synchronized void noteFailure() {
        long now = nanos.getAsLong();
        if (now - end >= LONGEST) {
            failingSince = now;
        }
        end = now + Math.clamp(now - failingSince, SHORTEST, LONGEST);
    }

    boolean isPausing() {
        return nanos.getAsLong() - end < 0;
    }
}
