package dev.lockstep.worker;

import dev.lockstep.internal.CallState;
import jakarta.transaction.Status;
import jakarta.transaction.Synchronization;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;

/**
 * Takes the messages away from a call that outlasts its timeout, or the grace period of a stop. Either the call's thread finishes and
 * settles them, or another thread abandons the call and settles them. {@link CallState} decides which.
 */
@NullMarked
final class Deadline implements Synchronization {
    /**
     * What the other thread does.
     *
     * @param ofTimeout judges the timeout, an exception with the stack of the call's thread
     * @param endWork ends the transaction in the database before the interrupt; left out if the JTA transaction has ended
     */
    record Takeover(Function<Throwable, Disposition> ofTimeout, Consumer<Disposition> endWork, Consumer<Disposition> settle) {
    }

    /** A call that ends just before its timeout still gets this time for its commit. */
    private static final Duration COMMIT_TIME = Duration.ofSeconds(1);

    private final CallState call;
    private final Duration timeout;
    private final Optional<Duration> rollbackDelay;
    private final Takeover takeover;
    private final CompletableFuture<Integer> ended = new CompletableFuture<>();
    private final AtomicReference<Optional<Runnable>> ifStuck = new AtomicReference<>(Optional.empty());
    private volatile boolean hasReturned;

    /**
     * For a call in a transaction, with which it must be registered.
     *
     * @param timeout zero for none
     * @param rollbackDelay how long after the timeout the server has rolled back by itself; empty if it may wait for the thread
     */
    Deadline(CallState call, Duration timeout, Optional<Duration> rollbackDelay, Takeover takeover) {
        this.call = call;
        this.timeout = timeout;
        this.rollbackDelay = rollbackDelay;
        this.takeover = takeover;
    }

    static Deadline withoutTransaction(CallState call, Duration timeout, Function<Throwable, Disposition> ofTimeout,
                                       Consumer<Disposition> settle) {
        Deadline deadline = new Deadline(call, timeout, Optional.empty(), new Takeover(ofTimeout, _ -> { }, settle));
        deadline.afterCompletion(Status.STATUS_NO_TRANSACTION);
        return deadline;
    }

    /** Until {@link #endWatch}, sets what to do if the call has finished in time, but its thread hangs in a callback of the transaction. */
    void watchEnd(Runnable rescue) {
        ifStuck.set(Optional.of(rescue));
    }

    void endWatch() {
        ifStuck.set(Optional.empty());
    }

    /** Returns the action of {@link #watchEnd} when it is due, once. It never waits. */
    Optional<Runnable> dueRescue() {
        boolean isLate = call.age().minus(COMMIT_TIME).compareTo(timeout.isZero() ? HandlerActivity.LONG_CALL : timeout) >= 0;
        return isLate ? takeRescue() : Optional.empty();
    }

    private Optional<Runnable> takeRescue() {
        return call.isRunning() || call.isAbandoned() ? Optional.empty() : ifStuck.getAndSet(Optional.empty());
    }

    /** Whether it is time to call {@link #expire}. It never waits. */
    boolean isDue() {
        return !timeout.isZero() && call.isRunning() && call.age().compareTo(timeout) >= 0;
    }

    /**
     * Takes the messages away because of the timeout, unless the call has finished.
     *
     * @param afterwards runs when they are settled and the JTA transaction has ended, so that it has no place in the pool any more
     */
    void expire(Runnable afterwards) {
        String length = timeout.toMillisPart() == 0 ? timeout.toSeconds() + " s" : timeout.toMillis() + " ms";
        Disposition timedOut = takeover.ofTimeout().apply(call.withStack(new TimeoutException("the handler timed out after " + length)));
        try {
            takeOver(timedOut, afterwards);
        } finally {
            // while a thread hangs in the flush, WildFly rolls back without telling anybody
            rollbackDelay.filter(_ -> call.isAbandoned()).ifPresent(this::assumeEndWithin);
        }
    }

    /** Like {@link #expire}, at a stop. The attempt does not count. */
    void cutOff(Runnable afterwards) {
        takeOver(Disposition.abandoned("stopped"), afterwards);
        takeRescue().ifPresent(Runnable::run);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the action throws nothing
    private void takeOver(Disposition disposition, Runnable afterwards) {
        CompletableFuture<Boolean> settled = new CompletableFuture<>();
        try {
            boolean isAbandoned = call.abandon(() -> {
                settled.runAfterBoth(ended, afterwards);
                if (!ended.isDone()) {
                    takeover.endWork().accept(disposition);
                }
            });
            if (isAbandoned) {
                takeover.settle().accept(disposition);
            }
        } finally {
            settled.complete(true);
        }
    }

    private void assumeEndWithin(Duration limit) {
        try {
            ended.get(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (TimeoutException | ExecutionException e) {
            ended.complete(Status.STATUS_ROLLEDBACK);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Whether the call's thread has lost its messages, and with them its slot. */
    boolean isTakenOver() {
        return call.isAbandoned();
    }

    /** Records that the thread of an abandoned call has returned from the application's code. */
    void markReturned() {
        hasReturned = true;
    }

    /** Whether the call was abandoned and still runs. */
    boolean isOverdue() {
        return call.isAbandoned() && !hasReturned;
    }

    /** Whether the call still has its transaction a second after its timeout, and the server waits for its thread. */
    boolean blocksItsSlot() {
        return rollbackDelay.isEmpty() && call.isAbandoned() && !ended.isDone() && call.age().minus(timeout).toSeconds() >= 1;
    }

    @Override
    public void beforeCompletion() {
        // the clock runs on during the flush
    }

    /** Waits for a takeover that is closing the connection, so that the pool gives it to nobody else before. */
    @Override
    public void afterCompletion(int status) {
        if (!call.unlessAbandoned(() -> ended.complete(status))) {
            ended.complete(status);
        }
    }
}
