package dev.lockstep.internal;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** Computes the waits of a queue's {@code retryBackoff}: the server applies them, and the client announces them. */
@NullMarked
public record Backoff(long initialMs, double factor, long maxMs, double jitter) {
    /** The wait after so many failures, with a chance from 0 to 1. */
    public Duration after(long failures, double chance, Duration longest) {
        double wait = initialMs == 0 ? 0 : Math.min(initialMs * Math.pow(factor, failures - 1.0), (double) maxMs);
        return Duration.ofMillis(Math.min((long) (wait * (1 + jitter * chance)), longest.toMillis()));
    }
}
