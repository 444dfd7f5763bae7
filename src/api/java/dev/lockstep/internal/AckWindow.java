package dev.lockstep.internal;

import java.time.Duration;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * The finished jobs of one thread whose acks are not confirmed yet. A crash would repeat them, so their running time is limited. Times are
 * in nanoseconds. An interrupt ends a wait, and the thread keeps it.
 */
@NullMarked
public final class AckWindow {
    /** The most unconfirmed jobs of a whole consumer. */
    public static final int MAX_JOBS = 1000;
    /** The most acks in one call. */
    public static final int MAX_PER_CALL = 250;
    private static final long MAX_WORK = Duration.ofMillis(50).toNanos();

    private final Lock lock = new ReentrantLock();
    private final Condition hasShrunk = lock.newCondition();
    private int jobs;
    private long work;
    private volatile boolean isRunRefused;

    /** Adds a job that ran so long. */
    public void add(long took) {
        change(1, took);
    }

    /** Removes a job whose ack has been answered, or has failed. */
    public void remove(long took) {
        change(-1, -took);
    }

    /** The thread begins a run of an ordered partition. The acks of its last run must have ended. */
    public void beginRun() {
        isRunRefused = false;
    }

    /** An ack of the run has failed. Call this before its job is removed. */
    public void refuseRun() {
        isRunRefused = true;
    }

    /** If so, no further job of the run may begin or be settled. */
    public boolean isRunRefused() {
        return isRunRefused;
    }

    /** Whether another short job fits. */
    public boolean hasRoom() {
        lock.lock();
        try {
            return jobs < MAX_JOBS && work + PrefetchPolicy.LONG_JOB <= MAX_WORK;
        } finally {
            lock.unlock();
        }
    }

    /** Waits until another short job fits. */
    public void awaitRoom() {
        await(this::hasRoom);
    }

    /** Waits until all acks have ended. */
    public void awaitEmpty() {
        await(() -> jobs == 0);
    }

    private void change(int moreJobs, long moreWork) {
        lock.lock();
        try {
            jobs += moreJobs;
            work += moreWork;
            hasShrunk.signalAll();
        } finally {
            lock.unlock();
        }
    }

    private void await(BooleanSupplier condition) {
        lock.lock();
        try {
            while (!condition.getAsBoolean()) {
                hasShrunk.await();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            lock.unlock();
        }
    }
}
