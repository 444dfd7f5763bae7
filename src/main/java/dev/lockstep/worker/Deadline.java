package dev.lockstep.worker;

import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The timeout of one transaction of a handler. Either the handler's thread meets it and settles the messages, or it expires and another
 * thread does. Never both.
 */
@NullMarked
final class Deadline implements Synchronization {
    private record Running(int seconds, long since, Runnable askToStop, Runnable endWork, Consumer<Throwable> settle) {
    }

    private final Thread thread = Thread.currentThread();
    private final CompletableFuture<Integer> ended = new CompletableFuture<>();
    private volatile @Nullable Running running;
    private boolean expired;

    /**
     * Starts the clock. At the expiry, the actions run in this order.
     *
     * @param askToStop comes first, so that the handler can tell why its statement fails or its thread is interrupted
     * @param endWork ends the transaction in the database; left out if the JTA transaction has ended
     * @param settle gets an exception with the stack of the handler's thread
     */
    void start(int seconds, Runnable askToStop, Runnable endWork, Consumer<Throwable> settle) {
        running = new Running(seconds, System.nanoTime(), askToStop, endWork, settle);
    }

    /** Whether it is time to call {@link #expire}. It never waits. */
    boolean isDue(long nanoTime) {
        Running now = running;
        return now != null && nanoTime - now.since() >= TimeUnit.SECONDS.toNanos(now.seconds());
    }

    /** Stops the clock, on the handler's thread. False if that is too late; the interrupt is then cleared. */
    synchronized boolean meet() {
        running = null;
        if (expired) {
            Thread.interrupted();
        }
        return !expired;
    }

    /** Runs short code that must not overlap with the expiry, and returns its result. After the expiry, returns false instead. */
    synchronized boolean unlessExpired(BooleanSupplier code) {
        return !expired && code.getAsBoolean();
    }

    /**
     * Takes the messages from the handler's thread, unless that has met the deadline.
     *
     * @param afterwards runs when they are settled and the JTA transaction has ended, so that it has no place in the pool any more
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the action throws nothing
    void expire(Runnable afterwards) {
        Running late = null;
        try {
            Throwable timeout;
            synchronized (this) {
                late = running;
                if (late == null) {
                    return;
                }
                running = null;
                expired = true;
                timeout = new TimeoutException("the handler timed out after " + late.seconds() + " s");
                timeout.setStackTrace(thread.getStackTrace());
                late.askToStop().run();
                if (!ended.isDone()) {
                    late.endWork().run();
                }
                thread.interrupt();
            }
            late.settle().accept(timeout);
        } finally {
            if (late != null) {
                ended.thenRun(afterwards);
            }
        }
    }

    /** After the expiry, waits for the end of the transaction, and takes it for ended after that time. */
    void assumeEndWithin(Duration limit) {
        try {
            ended.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            ended.complete(Status.STATUS_ROLLEDBACK);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void beforeCompletion() {
        // the clock runs on during the flush
    }

    /** Waits for an expiry that is closing the connection, so that the pool gives it to nobody else before. */
    @Override
    public synchronized void afterCompletion(int status) {
        ended.complete(status);
    }
}
