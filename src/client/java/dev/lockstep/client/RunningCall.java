package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.internal.CallState;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One call of a handler, with its transaction if it has one. The handler's thread runs, finishes and closes it. Other threads watch it, ask
 * it to stop, or abandon it.
 */
@NullMarked
final class RunningCall {
    static final String INTERRUPTED = "the call was interrupted, so its result does not count";

    /** How another thread can end the call's transaction. */
    interface Session {
        Session NONE = new Session() { };

        default void cancelStatement() {
        }

        /** Also cancels the statement. */
        default void disconnect() {
        }
    }

    private final CallState state = new CallState();
    private final StopSignal signal = new StopSignal(state);
    private final ConsumerContext context;
    private final Assignment assignment;
    private final Function<TimeoutException, JsonNode> afterTimeout;
    private volatile List<Leased> messages;
    private volatile Session session = Session.NONE;
    /** The call's age when the handler was entered. A wait for a connection is no fault of the message, so the timeout counts from here. */
    private volatile @Nullable Duration enteredAfter;
    private volatile boolean isOpen = true;
    /** Only the watching thread uses these two. */
    private boolean isReportedAsSlow;
    private boolean hasSuccessor;

    RunningCall(ConsumerContext context, Assignment assignment, List<Leased> messages, Function<TimeoutException, JsonNode> afterTimeout) {
        this.context = context;
        this.assignment = assignment;
        this.messages = messages;
        this.afterTimeout = afterTimeout;
    }

    /**
     * Calls the handler through the subscription's observer.
     *
     * @param handlerContext the argument through which the handler gets the stop signal
     * @throws InterruptedException if the call is abandoned, whatever the handler has returned
     */
    <T> @Nullable T run(List<Leased> handled, Record handlerContext, Callable<T> handler) throws Exception {
        messages = handled;
        signal.offerTo(handlerContext);
        if (enteredAfter == null) {
            enteredAfter = state.age();
        }
        try {
            requireNotAbandoned();
            return context.subscription().observer().aroundCall(received(), () -> {
                T result = handler.call();
                requireNotAbandoned();
                return result;
            });
        } finally {
            // an interrupt that the handler leaves behind would fail the ack or the rollback
            Thread.interrupted();
        }
    }

    private void requireNotAbandoned() throws InterruptedException {
        if (state.isAbandoned() && !state.finish()) {
            throw new InterruptedException(INTERRUPTED);
        }
    }

    void attach(Session opened) throws InterruptedException {
        session = opened;
        requireNotAbandoned();
    }

    /** Must precede the return of the connection to its pool. It waits for a thread that is using the session. */
    synchronized void detach() {
        session = Session.NONE;
    }

    synchronized void disconnect() {
        session.disconnect();
    }

    private synchronized void cancelStatement() {
        session.cancelStatement();
    }

    /** Returns whether the call's result counts. From here on it cannot be abandoned. */
    boolean finish() {
        return state.finish();
    }

    /** Ends the watch, which also covers the commit and its callbacks. */
    void close() {
        isOpen = false;
        detach();
        state.finish();
    }

    boolean isOpen() {
        return isOpen;
    }

    boolean isFinished() {
        return !state.isRunning() && !state.isAbandoned();
    }

    boolean isAbandoned() {
        return state.isAbandoned();
    }

    boolean hasToldOfLostLease() {
        return signal.hasToldOfLoss();
    }

    Duration age() {
        return state.age();
    }

    Assignment assignment() {
        return assignment;
    }

    void askToStop() {
        state.askToStop();
    }

    /** Abandons the call for a stop, and cancels its SQL. Its own thread rolls back, and releases the messages. */
    boolean interrupt() {
        if (!state.abandon(this::cancelStatement)) {
            return false;
        }
        try {
            context.subscription().observer().onInterrupt(received());
        } catch (RuntimeException e) {
            ConsumerContext.LOG.log(Level.WARNING, "The observer failed at the interrupt for " + messages.get(0).subject(), e);
        }
        return true;
    }

    /** Starts a successor, once, if the call has exceeded the timeout. */
    void replaceIfOverdue(Duration timeout, Runnable startSuccessor) {
        Duration entered = enteredAfter;
        if (!hasSuccessor && entered != null && state.isRunning() && state.age().minus(entered).compareTo(timeout) >= 0) {
            startSuccessor.run();
            hasSuccessor = true;
        }
    }

    /**
     * Abandons the call at its timeout.
     *
     * @param takeOver runs before the handler's thread can notice
     * @return what remains to be done for the assignment; empty if the call has ended in time
     */
    Optional<Supplier<JsonNode>> timeOut(Duration limit, Runnable takeOver) {
        TimeoutException timeout = state.withStack(new TimeoutException("the handler timed out after " + text(limit)));
        Supplier<JsonNode> rest = () -> afterTimeout.apply(timeout);
        boolean isAbandoned = state.abandon(() -> {
            isOpen = false;
            takeOver.run();
            disconnect();
        });
        return isAbandoned ? Optional.of(rest) : Optional.empty();
    }

    private static String text(Duration limit) {
        return limit.toMillisPart() == 0 ? limit.toSeconds() + " s" : limit.toMillis() + " ms";
    }

    /** Tells the observer, once. */
    void reportIfSlow() {
        ConsumerObserver observer = context.subscription().observer();
        try {
            if (!isReportedAsSlow && age().compareTo(observer.slowCallThreshold()) >= 0) {
                isReportedAsSlow = true;
                observer.onSlowCall(received(), age(), state.withStack(new Exception("the stack of the call's thread")));
            }
        } catch (RuntimeException e) {
            isReportedAsSlow = true;
            ConsumerContext.LOG.log(Level.WARNING, "The observer failed at a slow call for " + messages.get(0).subject(), e);
        }
    }

    /** Only for a call without a transaction. With one, the lock of its ack keeps the message. */
    void stopIfLeaseIsLost() {
        Leased leased = messages.get(0);
        if (state.isRunning() && leased.lease().hasLost(leased.received().message()) && signal.noteLostLease()) {
            ConsumerContext.LOG.log(Level.WARNING, "The lease of " + leased.subject() + " could not be renewed, so its handler is asked to"
                + " stop. The lease has expired, or an operator has released or skipped the message.");
        }
    }

    private List<ReceivedMessage> received() {
        return messages.stream().map(Leased::received).toList();
    }
}
