package dev.lockstep.pop;

import dev.lockstep.platform.OwnThreads;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.error.FailureLog;
import java.util.Queue;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Repeats the release of a lease until it succeeds. It outlasts an outage of any length, because the release of an expired lease still
 * undoes the delivery attempt. After other failures, it gives up once the lease has expired.
 */
@NullMarked
@ApplicationScoped
public class ReleaseRetries {
    private static final FailureLog FAILURES =
        new FailureLog(System.getLogger(ReleaseRetries.class.getName()), "a lease was not released");
    private static final Duration PAUSE = Duration.ofMillis(250);

    private record Release(Runnable action, long expiresAt, Runnable afterwards) {
        /** Returns whether no further attempt is needed. */
        boolean attempt() {
            try {
                action.run();
            } catch (RuntimeException | Error e) {
                if (DatabaseFailure.of(e).isOutage()) {
                    return false;
                }
                if (System.nanoTime() - expiresAt < 0) {
                    FAILURES.add("it will be tried again", e);
                    return false;
                }
            }
            afterwards.run();
            return true;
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
        Release release = new Release(action, expiry(leaseSeconds), afterwards);
        if (!release.attempt()) {
            add(release);
        }
    }

    /** Releases a lease in the background. */
    void runLater(Runnable action, long leaseSeconds) {
        add(new Release(action, expiry(leaseSeconds), () -> { }));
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

    private void drain() {
        for (Release release = next(); release != null; release = next()) {
            boolean isDone;
            try {
                isDone = release.attempt();
            } catch (OutOfMemoryError whileLogging) {
                isDone = false;
            }
            if (!isDone) {
                add(release);
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    private synchronized @Nullable Release next() {
        isRunning = !isStopped && !pending.isEmpty();
        return isRunning ? pending.remove() : null;
    }

    synchronized void stop(@Observes @BeforeDestroyed(ApplicationScoped.class) Object stopping) {
        isStopped = true;
    }
}
