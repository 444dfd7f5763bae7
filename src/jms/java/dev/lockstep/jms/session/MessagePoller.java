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
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the application gets a message that was leased for a consumer. It does only if a thread waits for it, is not interrupted,
 * and the consumer may still deliver. Otherwise the message is released, as if it had never been leased.
 *
 * <p>The pop is a {@link BackgroundTask}, so the waiting thread can leave at any time. Its next wait takes over a running pop. A message
 * that arrives after a timeout is kept for that wait, for the time of one lease. Otherwise a slow server would never deliver. A
 * prefetched message needs no pop, so the waiting thread takes it itself.
 */
@NullMarked
final class MessagePoller {
    private static final Duration KEEP = Duration.ofSeconds(Provider.LEASE_SECONDS);
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

    /** @param givenBack how often the session had given messages back when the pop began */
    private record Arrival(Receipt receipt, long givenBack) {
    }

    private final Receiver receiver;
    private final SessionWork session;
    private final TaskGroup tasks;
    private final BooleanSupplier mayDeliver;
    private final Runnable onStop = this::wake;
    private volatile boolean isAwaited;
    private boolean hasTimedOut;
    private @Nullable BackgroundTask pop;
    private @Nullable Arrival arrived;
    /** Releases a message that has arrived late; null without one. */
    private @Nullable Future<?> endOfKeeping;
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
     * @param millisLeft the remaining time of the whole receive, of which this wait may be a part
     * @param needsAnswer whether it waits until the server has answered or the call has failed, so that nothing means an empty queue
     */
    synchronized Optional<Receipt> next(Duration wait, LongSupplier millisLeft, boolean needsAnswer) throws JMSException {
        if (arrived != null && isOutdated(arrived)) {
            take().ifPresent(this::release);
        }
        Optional<Receipt> prefetched = needsNoPop() ? receiver.prefetched() : Optional.empty();
        return prefetched.isPresent() ? prefetched : awaitNext(wait, millisLeft, needsAnswer);
    }

    /** Whether nothing is under way that a prefetched message would overtake. */
    private boolean needsNoPop() {
        return pop == null && arrived == null && mayDeliver.getAsBoolean() && session.mayGoOn()
            && tasks.lateMessages().of(receiver.sourceName()).isEmpty();
    }

    private Optional<Receipt> awaitNext(Duration wait, LongSupplier millisLeft, boolean needsAnswer) throws JMSException {
        isAwaited = true;
        try {
            await(System.nanoTime() + wait.toNanos(), millisLeft, needsAnswer);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } finally {
            isAwaited = false;
        }
        Optional<Receipt> next = take();
        JMSException failed = failure;
        failure = null;
        boolean wasEnded = !mayDeliver.getAsBoolean() || Thread.currentThread().isInterrupted();
        hasTimedOut = !wasEnded;
        if (wasEnded) {
            next.ifPresent(this::release);
            return Optional.empty();
        }
        if (failed != null) {
            throw failed;
        }
        return next;
    }

    /** A message that was kept must not overtake those that the session has given back since, nor outlive its expiration. */
    private boolean isOutdated(Arrival kept) {
        long expiration = Failures.get(kept.receipt().message()::getJMSExpiration);
        return kept.givenBack() != session.timesGivenBack() || (expiration > 0 && expiration <= System.currentTimeMillis());
    }

    private void await(long end, LongSupplier millisLeft, boolean needsAnswer) throws InterruptedException {
        // a pop that was taken over may have looked before this call
        boolean hasLooked = false;
        while (mayDeliver.getAsBoolean() && arrived == null && failure == null && (pop != null || !hasLooked)) {
            long left = end - System.nanoTime();
            if (pop == null) {
                hasLooked = true;
                pop = start(Duration.ofNanos(Math.max(0, left)), millisLeft);
            }
            long patience = needsAnswer ? Long.MAX_VALUE : Math.clamp(pop.nanosLeft(), left, left + BackgroundTask.GRACE.toNanos());
            if (patience <= 0) {
                return;
            }
            TimeUnit.NANOSECONDS.timedWait(this, patience);
        }
    }

    /** Starts a pop after the pending acks of the session, because an ack may unblock the next message of a group. */
    private BackgroundTask start(Duration wait, LongSupplier millisLeft) {
        KeepAlive needed = receiver.hold();
        long givenBack = session.timesGivenBack();
        long start = System.nanoTime();
        List<BackgroundTask> overdue = tasks.lateMessages().of(receiver.sourceName());
        BackgroundTask task = tasks.startAfter(() -> {
            try {
                if (!overdue.isEmpty() && !awaitTurn(overdue, millisLeft)) {
                    return;
                }
                receiver.next(overdue.isEmpty() ? wait : Duration.ZERO, () -> isAwaited && millisLeft.getAsLong() > 0)
                    .filter(receipt -> !offer(new Arrival(receipt, givenBack), Duration.ofNanos(System.nanoTime() - start)))
                    .ifPresent(receiver::release);
            } catch (JMSException | RuntimeException e) {
                fail(Failures.of(e));
            } finally {
                change(() -> pop = null);
                needed.release();
            }
        }, session.settlements);
        return tasks.lateMessages().watch(task, List.of(receiver.sourceName()));
    }

    /**
     * Waits until other consumers have released their messages, and returns whether to pop. If their commit took longer than this receive
     * has left, the receive ends without a pop. Its pop would outlast it and delay the next receive, which would then have the same
     * problem.
     */
    private boolean awaitTurn(List<BackgroundTask> overdue, LongSupplier millisLeft) {
        Duration commit = tasks.lateMessages().await(overdue, mayDeliver);
        boolean isTooLate = commit.compareTo(BackgroundTask.GRACE) > 0 && millisLeft.getAsLong() < commit.toMillis();
        while (isTooLate && millisLeft.getAsLong() > 0 && mayDeliver.getAsBoolean()) {
            LockSupport.parkNanos(LOOK_NANOS);
        }
        return !isTooLate && mayDeliver.getAsBoolean();
    }

    /** @param age of the pop. The lease is no older */
    private synchronized boolean offer(Arrival arrival, Duration age) {
        if (!isAwaited && !keep(arrival, age)) {
            return false;
        }
        arrived = arrival;
        return true;
    }

    /** Returns whether a message for which no thread waits is kept for the next wait. */
    private boolean keep(Arrival arrival, Duration age) {
        if (!hasTimedOut || !Provider.renewsInTime(age)) {
            return false;
        }
        // before the question, so that a stop either is seen here or calls back
        session.connection.gate.addStopAction(onStop);
        if (!mayDeliver.getAsBoolean()) {
            session.connection.gate.removeStopAction(onStop);
            return false;
        }
        endOfKeeping = session.connection.provider.runAfter(KEEP, () -> change(() -> releaseIfKept(arrival)));
        return true;
    }

    private void releaseIfKept(Arrival arrival) {
        if (!isAwaited && arrival.equals(arrived)) {
            take().ifPresent(this::release);
        }
    }

    private Optional<Receipt> take() {
        if (endOfKeeping != null) {
            endOfKeeping.cancel(false);
            endOfKeeping = null;
            session.connection.gate.removeStopAction(onStop);
        }
        Optional<Receipt> taken = Optional.ofNullable(arrived).map(Arrival::receipt);
        arrived = null;
        return taken;
    }

    private synchronized void fail(JMSException thrown) {
        if (isAwaited) {
            failure = thrown;
        } else if (mayDeliver.getAsBoolean()) {
            session.connection.reportRecoverable(thrown);
        } else {
            Provider.LOG.log(System.Logger.Level.WARNING, "A consumer had stopped when its call failed: {0}", thrown.toString());
        }
    }

    /** Changes the state under the lock, and lets the waiting thread see that. */
    private synchronized void change(Runnable work) {
        work.run();
        notifyAll();
    }

    /** Releases the message of the last {@link #next} if it is not delivered after all. */
    BackgroundTask release(Receipt receipt) {
        return tasks.lateMessages().watch(session.returns.start(() -> receiver.release(receipt)), List.of(receipt.source()));
    }

    void close() {
        receiver.close();
    }

    /** Lets the thread that waits see that the consumer may not deliver any more. If so, a message that was kept is released. */
    void wake() {
        change(() -> {
            if (arrived != null && !mayDeliver.getAsBoolean()) {
                releaseIfKept(arrived);
            }
        });
    }
}
