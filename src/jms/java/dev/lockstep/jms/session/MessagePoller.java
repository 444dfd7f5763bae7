package dev.lockstep.jms.session;

import dev.lockstep.jms.broker.BackgroundTask;
import dev.lockstep.jms.broker.KeepAlive;
import dev.lockstep.jms.broker.Provider;
import dev.lockstep.jms.broker.Receipt;
import dev.lockstep.jms.broker.Receiver;
import dev.lockstep.jms.broker.TaskGroup;
import dev.lockstep.jms.message.Failures;
import jakarta.jms.JMSException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the application gets a message that was leased for a consumer. It does only if a thread still waits for it, is not
 * interrupted, and the consumer may still deliver. Otherwise the message is released, as if it had never been leased.
 *
 * <p>The pop is a {@link BackgroundTask}, so the waiting thread can leave at any time. Its next wait takes over a running pop.
 */
@NullMarked
final class MessagePoller {
    private final Receiver receiver;
    private final SessionWork session;
    private final TaskGroup tasks;
    private final BooleanSupplier mayDeliver;
    private volatile boolean isAwaited;
    private @Nullable BackgroundTask pop;
    private @Nullable Receipt arrived;
    private @Nullable JMSException failure;

    MessagePoller(Receiver receiver, SessionWork session, TaskGroup tasks, BooleanSupplier mayDeliver) {
        this.receiver = receiver;
        this.session = session;
        this.tasks = tasks;
        this.mayDeliver = mayDeliver;
    }

    /**
     * The next message. Waits for it so long, and for the server's answer at most {@link BackgroundTask#GRACE} longer.
     *
     * @param hasTime asked after each message that is not for this consumer
     * @param looksAtAll whether it waits for as long as the server answers, to get behind such messages
     */
    synchronized Optional<Receipt> next(Duration wait, BooleanSupplier hasTime, boolean looksAtAll) throws JMSException {
        isAwaited = true;
        try {
            await(System.nanoTime() + wait.toNanos(), hasTime, looksAtAll);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            isAwaited = false;
        }
        Optional<Receipt> next = Optional.ofNullable(arrived);
        JMSException failed = failure;
        arrived = null;
        failure = null;
        if (!mayDeliver.getAsBoolean() || Thread.currentThread().isInterrupted()) {
            next.ifPresent(this::release);
            return Optional.empty();
        }
        if (failed != null) {
            throw failed;
        }
        return next;
    }

    private void await(long end, BooleanSupplier hasTime, boolean looksAtAll) throws InterruptedException {
        // a pop that was taken over may have looked before this call
        boolean hasLooked = false;
        while (mayDeliver.getAsBoolean() && arrived == null && failure == null && (pop != null || !hasLooked)) {
            long left = end - System.nanoTime();
            if (pop == null) {
                hasLooked = true;
                pop = start(Duration.ofNanos(Math.max(0, left)), hasTime);
            }
            long patience = Math.max(left, Math.min(pop.nanosLeft(), looksAtAll ? Long.MAX_VALUE : left + BackgroundTask.GRACE.toNanos()));
            if (patience <= 0) {
                return;
            }
            TimeUnit.NANOSECONDS.timedWait(this, patience);
        }
    }

    /** Starts a pop after the pending acks of the session, because an ack may unblock the next message of a group. */
    private BackgroundTask start(Duration wait, BooleanSupplier hasTime) {
        KeepAlive needed = receiver.hold();
        return tasks.startAfter(() -> {
            try {
                receiver.next(wait, () -> isAwaited && hasTime.getAsBoolean()).filter(receipt -> !offer(receipt))
                    .ifPresent(receiver::release);
            } catch (JMSException | RuntimeException e) {
                fail(Failures.of(e));
            } finally {
                endPop();
                needed.release();
            }
        }, session.settlements);
    }

    private synchronized boolean offer(Receipt receipt) {
        arrived = isAwaited ? receipt : null;
        return isAwaited;
    }

    private synchronized void fail(JMSException thrown) {
        if (isAwaited) {
            failure = thrown;
        } else {
            Provider.LOG.log(System.Logger.Level.WARNING, "A receive had returned without a message when its call failed: {0}",
                thrown.toString());
        }
    }

    private synchronized void endPop() {
        pop = null;
        notifyAll();
    }

    /** Releases the message of the last {@link #next} if it is not delivered after all. */
    BackgroundTask release(Receipt receipt) {
        return session.settlements.start(() -> receiver.release(receipt));
    }

    /** Lets the thread that waits see that the consumer may not deliver any more. */
    synchronized void wake() {
        notifyAll();
    }
}
