package dev.lockstep.jobs;

import dev.lockstep.platform.contention.LockWait;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** The ways to cancel a job. */
@NullMarked
public sealed interface Removal {
    /** Leaves a leased job alone, and waits for transactions as any call does. */
    record Cancel() implements Removal {
    }

    /** Leaves a leased job alone too, but holds the locks of many jobs, and so waits for each lock only so long. */
    record Brief(Duration lockTimeout) implements Removal {
        /** Pops wait while a cancellation waits for a partition. */
        static final Duration FOR_PRODUCERS = Duration.ofMillis(250);
        static final Brief AMONG_PARTITIONS = new Brief(Duration.ofMillis(50));

        /** Waits until a deadline, by {@link System#nanoTime}. */
        static Brief until(long deadline) {
            return new Brief(new Abort(deadline).lockTimeout());
        }
    }

    /** Also ends the job's lease. It waits for transactions until a deadline, by {@link System#nanoTime}. */
    record Abort(long deadline) implements Removal {
        private static final Duration PATIENCE = Duration.ofSeconds(3);
        private static final long STEP_MILLIS = 250;

        /** Counts the time that a postponed request has waited already. */
        static Abort now() {
            return new Abort(System.nanoTime() + PATIENCE.minus(LockWait.waited()).toNanos());
        }

        boolean isOverdue() {
            return System.nanoTime() - deadline >= 0;
        }

        /**
         * Rounds the timeout up, because each distinct value needs its own prepared statement. A call without a permit waits between
         * transactions instead.
         */
        Duration lockTimeout() {
            long left = Math.max(0, TimeUnit.NANOSECONDS.toMillis(deadline - System.nanoTime()));
            return Duration.ofMillis(LockWait.isShort() ? 10 : (left / STEP_MILLIS + 1) * STEP_MILLIS);
        }
    }
}
