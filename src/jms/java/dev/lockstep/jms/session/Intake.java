package dev.lockstep.jms.session;

import dev.lockstep.jms.broker.Errand;
import dev.lockstep.jms.broker.Errands;
import dev.lockstep.jms.broker.Keeping;
import dev.lockstep.jms.broker.Provider;
import dev.lockstep.jms.broker.Receipt;
import dev.lockstep.jms.broker.Receiver;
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
 * <p>The pop is an {@link Errand}, so the thread that waits can leave at any time. Its next wait takes over a pop that is still under way.
 */
@NullMarked
final class Intake {
    private final Receiver receiver;
    private final SessionWork session;
    private final Errands errands;
    private final BooleanSupplier mayDeliver;
    private volatile boolean isAwaited;
    private @Nullable Errand pop;
    private @Nullable Receipt arrived;
    private @Nullable JMSException failure;

    Intake(Receiver receiver, SessionWork session, Errands errands, BooleanSupplier mayDeliver) {
        this.receiver = receiver;
        this.session = session;
        this.errands = errands;
        this.mayDeliver = mayDeliver;
    }

    /**
     * The next message. Waits for it so long, and for the server's answer at most {@link Errand#GRACE} longer.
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
            long patience = Math.max(left, Math.min(pop.nanosLeft(), looksAtAll ? Long.MAX_VALUE : left + Errand.GRACE.toNanos()));
            if (patience <= 0) {
                return;
            }
            TimeUnit.NANOSECONDS.timedWait(this, patience);
        }
    }

    /** It comes after the session's acks, which may let the next message of a group through. */
    private Errand start(Duration wait, BooleanSupplier hasTime) {
        Keeping needed = receiver.hold();
        return errands.startAfter(() -> {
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

    /** For the message of the last {@link #next}, if the application does not get it after all. */
    Errand release(Receipt receipt) {
        return session.settlements.start(() -> receiver.release(receipt));
    }

    /** Lets the thread that waits see that the consumer may not deliver any more. */
    synchronized void wake() {
        notifyAll();
    }
}
