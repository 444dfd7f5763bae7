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

    /** Cancels many jobs at once, and also leaves leased ones alone. It holds many locks, so it limits the wait for each further one. */
    record Bulk(Duration lockTimeout) implements Removal {
        /** The limit for the lock of a partition. Pops are blocked while a cancellation waits for that. */
        static final Duration MAX_PARTITION_WAIT = Duration.ofMillis(250);
        static final Bulk FIRST_ATTEMPT = new Bulk(Duration.ofMillis(50));

        /** Waits until a deadline, by {@link System#nanoTime}. */
        static Bulk until(long deadline) {
            return new Bulk(new Abort(deadline).lockTimeout());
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
