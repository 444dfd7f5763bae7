package dev.lockstep.pop;

import dev.lockstep.platform.OwnThreads;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.error.FailureLog;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the release of a lease until it succeeds. It outlasts an outage of any length, because the release of an expired lease still
 * undoes the delivery attempt. After other failures, it gives up once the lease has expired.
 *
 * <p>Releases in the background take turns. One that has to wait for another transaction goes to the end of the line.
 */
@NullMarked
@ApplicationScoped
public class ReleaseRetries {
    private static final FailureLog FAILURES =
        new FailureLog(System.getLogger(ReleaseRetries.class.getName()), "a lease was not released");
    private static final Duration PAUSE = Duration.ofMillis(250);

    /** A claim may still commit this long after its lease has ended. The database ends an idle transaction after two minutes. */
    private static final Duration LATEST_COMMIT = Duration.ofMinutes(10);

    private enum Result { DONE, TOO_EARLY, FAILED }

    private record Release(BooleanSupplier action, long expiresAt, Runnable afterwards) {
        Result attempt() {
            Result result = act();
            if (result == Result.DONE) {
                afterwards.run();
            }
            return result;
        }

        private Result act() {
            try {
                return action.getAsBoolean() || hasExpiredFor(LATEST_COMMIT) ? Result.DONE : Result.TOO_EARLY;
            } catch (RuntimeException | Error e) {
                if (DatabaseFailure.of(e).isOutage()) {
                    return Result.FAILED;
                }
                if (hasExpiredFor(Duration.ZERO)) {
                    return Result.DONE;
                }
                FAILURES.add("it will be tried again", e);
                return Result.FAILED;
            }
        }

        private boolean hasExpiredFor(Duration time) {
            return System.nanoTime() - expiresAt >= time.toNanos();
        }
    }

    @Inject
    private OwnThreads threads;
    private final Queue<Release> pending = new ArrayDeque<>();
    private boolean isRunning;
    private boolean isStopped;

    /**
     * Releases a lease now, or in the background if that fails.
     *
     * @param action must be idempotent, and open its own transaction
     * @param afterwards runs once the lease is released or has expired
     */
    public void run(Runnable action, long leaseSeconds, Runnable afterwards) {
        Release release = new Release(() -> {
            action.run();
            return true;
        }, expiry(leaseSeconds), afterwards);
        if (release.attempt() != Result.DONE) {
            add(release);
        }
    }

    /**
     * Releases a lease in the background.
     *
     * @param action returns false, or fails with a lock timeout, while it has to wait for another transaction
     */
    void runLater(BooleanSupplier action, long leaseSeconds) {
        add(new Release(() -> falseIfLocked(action), expiry(leaseSeconds), () -> { }));
    }

    private static boolean falseIfLocked(BooleanSupplier action) {
        try {
            return action.getAsBoolean();
        } catch (RuntimeException e) {
            if (DatabaseFailure.isLockTimeout(e)) {
                return false;
            }
            throw e;
        }
    }

    private static long expiry(long leaseSeconds) {
        return System.nanoTime() + TimeUnit.SECONDS.toNanos(leaseSeconds);
    }

    private synchronized void add(Release release) {
        pending.add(release);
        if (!isRunning) {
            Thread thread = threads.newThread(this::drain);
            thread.setName("lockstep-lease-release");
            thread.start();
            isRunning = true;
        }
    }

    /** Pauses after each failure, and after each pass over the releases that must still wait. */
    private void drain() {
        int tooEarly = 0;
        for (Release release = next(); release != null; release = next()) {
            Result result;
            try {
                result = release.attempt();
            } catch (OutOfMemoryError whileLogging) {
                result = Result.FAILED;
            }
            if (result != Result.DONE) {
                add(release);
                if (result == Result.FAILED || ++tooEarly >= size()) {
                    tooEarly = 0;
                    LockSupport.parkNanos(PAUSE.toNanos());
                }
            }
        }
    }

    private synchronized int size() {
        return pending.size();
    }

    private synchronized @Nullable Release next() {
        isRunning = !isStopped && !pending.isEmpty();
        return isRunning ? pending.remove() : null;
    }

    synchronized void stop(@Observes @BeforeDestroyed(ApplicationScoped.class) Object stopping) {
        isStopped = true;
    }
}
