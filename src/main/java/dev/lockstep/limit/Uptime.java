package dev.lockstep.limit;

import org.jspecify.annotations.NullMarked;

/** The clock of the readiness index. */
@NullMarked
public final class Uptime {
    private static final long STARTED_AT = System.nanoTime();

    private Uptime() {
    }

    /** Nanoseconds since a fixed instant, comparable by {@code <}. */
    public static long now() {
        return System.nanoTime() - STARTED_AT;
    }
}
