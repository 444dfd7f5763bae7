package dev.lockstep.intake;

import dev.lockstep.platform.job.PeriodicJob.Run;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Starts a run of a job for a hint, but no more often than a busy job runs anyway. Instants are those of {@link System#nanoTime}. */
@NullMarked
final class HintedRuns {
    private final long leastNanos;
    private @Nullable Run run;
    private long hintedAt;

    HintedRuns(Duration leastPause, long now) {
        leastNanos = leastPause.toNanos();
        hintedAt = now - leastNanos;
    }

    synchronized void began(Run latest) {
        run = latest;
    }

    /** Does nothing before the first run, which is about to begin. */
    synchronized void hint(long now) {
        if (run != null && now - hintedAt >= leastNanos) {
            hintedAt = now;
            run.repeat();
        }
    }
}
