package dev.lockstep.ready;

import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** Keeps the patrols of all {@linkplain Refill refills} of a node to a fortieth of the time. Times are nanoseconds of one clock. */
@NullMarked
final class PatrolPace {
    private static final int PAUSE_FACTOR = 40;
    /** A healthy database reads a page much faster than this pause assumes, and a slow one may recover at any moment. */
    private static final long MAX_PAUSE_NANOS = Duration.ofSeconds(5).toNanos();

    private long dueAt = Long.MIN_VALUE;

    boolean isDue(long now) {
        return now >= dueAt;
    }

    void noteStep(long began, long ended) {
        dueAt = ended + Math.min(MAX_PAUSE_NANOS, PAUSE_FACTOR * (ended - began));
    }
}
