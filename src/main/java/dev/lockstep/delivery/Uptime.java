package dev.lockstep.delivery;

import org.jspecify.annotations.NullMarked;

/** The clock of the readiness index. */
@NullMarked
final class Uptime {
    private static final long STARTED_AT = System.nanoTime();

    private Uptime() {
    }

    /** Nanoseconds since a fixed instant, comparable by {@code <}. */
    static long now() {
        return System.nanoTime() - STARTED_AT;
    }
}
