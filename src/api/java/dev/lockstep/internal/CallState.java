package dev.lockstep.internal;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * The state of one call of application code. It decides the race between the call's end and its interruption: either {@link #finish} or
 * {@link #abandon} succeeds, never both. Only a finished call may be acked. Create it on the thread that makes the call.
 */
@NullMarked
public final class CallState {
    private enum State { RUNNING, ASKED_TO_STOP, ABANDONED, FINISHED }

    private final Thread thread = Thread.currentThread();
    private final long startedAt = System.nanoTime();
    private volatile State state = State.RUNNING;

    /** Raises the stop signal. The call's result still counts. */
    public synchronized void askToStop() {
        if (state == State.RUNNING) {
            state = State.ASKED_TO_STOP;
        }
    }

    /**
     * Gives the call up: raises the stop signal, runs the action, and interrupts the thread. The thread cannot pass {@link #finish}
     * meanwhile, so the action may close its connection.
     *
     * @return false, with nothing done, if the call has finished or was abandoned before
     */
    public synchronized boolean abandon(Runnable beforeInterrupt) {
        if (!isRunning()) {
            return false;
        }
        state = State.ABANDONED;
        try {
            beforeInterrupt.run();
        } finally {
            thread.interrupt();
        }
        return true;
    }

    /**
     * Ends the call, on its own thread. It may be repeated.
     *
     * @return false if the call was abandoned. The interrupt is then cleared, so that the thread can roll back
     */
    public synchronized boolean finish() {
        if (state == State.ABANDONED) {
            Thread.interrupted();
            return false;
        }
        state = State.FINISHED;
        return true;
    }

    /** Runs short code that must not overlap with {@link #abandon}, and returns its result. Returns false for an abandoned call. */
    public synchronized boolean unlessAbandoned(BooleanSupplier code) {
        return state != State.ABANDONED && code.getAsBoolean();
    }

    /** Whether the call has neither finished nor been abandoned. Like the other queries, it never waits. */
    public boolean isRunning() {
        State now = state;
        return now == State.RUNNING || now == State.ASKED_TO_STOP;
    }

    public boolean isStopRequested() {
        State now = state;
        return now == State.ASKED_TO_STOP || now == State.ABANDONED;
    }

    public boolean isAbandoned() {
        return state == State.ABANDONED;
    }

    public Duration age() {
        return Duration.ofNanos(System.nanoTime() - startedAt);
    }

    /** Gives an exception the current stack of the call's thread, which shows where the call hangs. */
    public <T extends Throwable> T withStack(T exception) {
        exception.setStackTrace(thread.getStackTrace());
        return exception;
    }
}
