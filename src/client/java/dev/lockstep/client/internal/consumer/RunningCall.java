package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.ConsumerObserver;
import dev.lockstep.client.ReceivedMessage;
import dev.lockstep.client.internal.CallMdc;
import dev.lockstep.client.internal.OwnTransactions;
import dev.lockstep.client.internal.PoolTurn;
import dev.lockstep.client.internal.WatchedTransaction;
import dev.lockstep.internal.CallState;
import dev.lockstep.internal.PrefetchPolicy;
import java.lang.System.Logger.Level;
import java.sql.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * One call of a handler, with its transaction if it has one. The handler's thread runs, finishes and closes it. Other threads watch it, ask
 * it to stop, or abandon it.
 */
@NullMarked
final class RunningCall {
    static final String INTERRUPTED = "the call was interrupted, so its result does not count";
    /** A call that ends just before its timeout still gets this time for its commit. */
    private static final Duration COMMIT_TIME = Duration.ofSeconds(1);

    private final CallState state = new CallState();
    private final StopSignal signal = new StopSignal(state);
    private final OwnTransactions ownTransactions = new OwnTransactions(state);
    private final ConsumerContext context;
    private final Assignment assignment;
    private final PoolTurn poolTurn;
    private final Consumer<TimeoutException> afterTimeout;
    private volatile List<Leased> messages;
    /** Only the call's thread uses it. */
    private Optional<WatchedTransaction> transactionOfAck = Optional.empty();
    /** The call's age when the handler was entered. A wait for a connection is no fault of the message, so the timeout counts from here. */
    private volatile @Nullable Duration enteredAfter;
    private volatile boolean isOpen = true;
    /** Only the watching thread uses these three. */
    private boolean isReportedAsSlow;
    private boolean hasSuccessor;
    private boolean hasReleasedOthers;

    RunningCall(ConsumerContext context, Assignment assignment, List<Leased> messages, PoolTurn poolTurn,
                Consumer<TimeoutException> afterTimeout) {
        this.context = context;
        this.assignment = assignment;
        this.messages = messages;
        this.poolTurn = poolTurn;
        this.afterTimeout = afterTimeout;
    }

    StopSignal signal() {
        return signal;
    }

    /**
     * Calls the handler through the subscription's observer.
     *
     * @throws InterruptedException if the call is abandoned, whatever the handler has returned
     */
    <T> @Nullable T run(List<Leased> handled, CallMdc mdc, Callable<T> handler) throws Exception {
        messages = handled;
        ownTransactions.bindToThread();
        if (enteredAfter == null) {
            enteredAfter = state.age();
        }
        try {
            requireNotAbandoned();
            return context.subscription().observer().aroundCall(received(), () -> {
                T result = mdc.around(handler);
                requireNotAbandoned();
                return result;
            });
        } finally {
            // an interrupt that is on its way, or that the handler leaves behind, would fail the ack or the rollback
            ownTransactions.takeInterrupt();
            Thread.interrupted();
        }
    }

    private void requireNotAbandoned() throws InterruptedException {
        if (state.isAbandoned() && !state.finish()) {
            throw new InterruptedException(INTERRUPTED);
        }
    }

    /** Starts watching the ack's new transaction, and stops watching any earlier one. */
    void attach(Connection opened) throws InterruptedException {
        transactionOfAck.ifPresent(WatchedTransaction::end);
        transactionOfAck = ownTransactions.watch();
        transactionOfAck.ifPresent(transaction -> transaction.useConnection(() -> Optional.of(opened)));
        if (state.isAbandoned()) {
            detach();
            throw new InterruptedException(INTERRUPTED);
        }
    }

    /** Must precede the return of the connection to its pool. It waits for a thread that is using the connection. */
    void detach() {
        transactionOfAck.ifPresent(WatchedTransaction::releaseConnection);
        if (state.isAbandoned()) {
            ownTransactions.takeInterrupt();
        }
    }

    /** Returns whether the call's result counts. From here on it cannot be abandoned, and its ack keeps its connection. */
    boolean finish() {
        boolean counts = state.finish();
        transactionOfAck.ifPresent(counts ? WatchedTransaction::end : WatchedTransaction::releaseConnection);
        return counts;
    }

    /** Ends the watch, which also covers the commit and its callbacks. */
    void close() {
        synchronized (this) {
            isOpen = false;
        }
        ownTransactions.forgetAll();
        OwnTransactions.unbindFromThread();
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

    boolean hasLoggedLostLease() {
        return signal.hasNotedLoss();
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

    /** Abandons the call for a stop. If its thread returns in time, that thread releases the messages. */
    boolean interrupt() {
        if (!abandon(() -> { })) {
            return false;
        }
        try {
            context.subscription().observer().onInterrupt(received());
        } catch (RuntimeException e) {
            ConsumerContext.LOG.log(Level.WARNING, "The observer failed at the interrupt for " + messages.getFirst().subject(), e);
        }
        return true;
    }

    /** For a stop that cannot wait for a finished call any longer. A callback after its commit may have begun a transaction. */
    void interruptCallback(Runnable interruptThread) {
        Exception stack = state.withStack(new Exception("the stack of the call's thread"));
        state.unlessAbandoned(() -> {
            ownTransactions.endAll();
            interruptThread.run();
            return true;
        });
        ConsumerContext.LOG.log(Level.WARNING,
            "The stop has interrupted the commit of " + messages.getFirst().subject() + ", or a callback after it", stack);
    }

    /** Waits until the transactions of a call that was given up are over. Its connection is then free, even if its thread goes on. */
    void awaitRollbacks() {
        ownTransactions.awaitRollbacks();
        if (state.isAbandoned()) {
            poolTurn.close();
        }
    }

    /** A stop and a timeout end the call's transactions in the same way, which {@link OwnTransactions} describes. */
    private boolean abandon(Runnable action) {
        return state.abandon(() -> {
            try {
                ownTransactions.endAll();
            } finally {
                action.run();
            }
        });
    }

    /** Starts a successor, once, if the call has exceeded the timeout. */
    void replaceIfOverdue(Duration timeout, Runnable startSuccessor) {
        if (!hasSuccessor && state.isRunning() && hasRunFor(timeout)) {
            startSuccessor.run();
            hasSuccessor = true;
        }
    }

    private boolean hasRunFor(Duration time) {
        Duration entered = enteredAfter;
        return entered != null && state.age().minus(entered).compareTo(time) >= 0;
    }

    /**
     * Releases the thread's other messages, once, if the call hangs in or after its commit. The thread is not interrupted, because a
     * callback would never be repeated.
     *
     * @param timeout without one, this waits until the call is reported as slow
     */
    void releaseOthersIfStuck(@Nullable Duration timeout) {
        boolean isStuck = isFinished() && (timeout == null ? isReportedAsSlow : hasRunFor(timeout) && hasRunFor(timeout.plus(COMMIT_TIME)));
        if (isStuck && !hasReleasedOthers && releaseOthers()) {
            hasReleasedOthers = true;
            ConsumerContext.LOG.log(Level.WARNING, "The handler of " + messages.getFirst().subject() + " has returned, but its commit or a"
                + " callback after it is still running. The other messages of its thread are released",
                state.withStack(new Exception("the stack of the call's thread")));
        }
    }

    /** The call's thread cannot pass {@link #close} meanwhile, so its slot still has this run. */
    synchronized void endRunIfLong() {
        if (isOpen && !hasSuccessor && !hasReleasedOthers && hasRunFor(PrefetchPolicy.TIME_SLICE)) {
            hasReleasedOthers = assignment.endRunAt(messages.getFirst());
        }
    }

    /** The call's thread cannot pass {@link #close} meanwhile, so it does not use the assignment. */
    private synchronized boolean releaseOthers() {
        if (!isOpen) {
            return false;
        }
        assignment.releaseAllBut(messages);
        return true;
    }

    /**
     * Abandons the call at its timeout.
     *
     * @param takeOver runs before the handler's thread can notice
     * @return what remains to be done for the assignment; empty if the call has ended in time
     */
    Optional<Runnable> timeOut(Duration limit, Runnable takeOver) {
        TimeoutException timeout = state.withStack(new TimeoutException("the handler timed out after " + text(limit)));
        Runnable rest = () -> {
            awaitRollbacks();
            afterTimeout.accept(timeout);
        };
        boolean isAbandoned = abandon(() -> {
            isOpen = false;
            takeOver.run();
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
            ConsumerContext.LOG.log(Level.WARNING, "The observer failed at a slow call for " + messages.getFirst().subject(), e);
        }
    }

    /** Only for a call without a transaction. With one, the lock of its ack keeps the message. */
    void stopIfLeaseIsLost() {
        Optional<Leased> lost = messages.stream().filter(Leased::isLost).findFirst();
        if (state.isRunning() && lost.isPresent() && signal.noteLostLease()) {
            ConsumerContext.LOG.log(Level.WARNING, "The lease of " + lost.get().subject() + " could not be renewed, so its handler is asked"
                + " to stop. " + Settlement.CAUSES_OF_A_LOST_LEASE + ".");
        }
    }

    private List<ReceivedMessage> received() {
        return messages.stream().map(Leased::received).toList();
    }
}
