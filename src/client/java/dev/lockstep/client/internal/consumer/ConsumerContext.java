package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.Subscription;
import dev.lockstep.client.internal.FailedCalls;
import dev.lockstep.internal.PrefetchPolicy;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the parts of one consumer have in common. */
@NullMarked
public final class ConsumerContext {
    public static final System.Logger LOG = System.getLogger("dev.lockstep.client.Consumer");
    /** So that a failure that lasts is logged about once a minute. */
    private static final int FAILURES_PER_WARNING = 12;

    private final ConsumerCalls calls;
    private final Subscription subscription;
    private final boolean isTransactional;
    private final LongSupplier leaseClock;
    private final TimedOutCalls timedOutCalls = new TimedOutCalls();
    private final PrefetchPolicy prefetch;
    private final Releases releases = new Releases();
    private final Wakeup wakeup = new Wakeup();
    private final DroppedStepWarning droppedSteps = new DroppedStepWarning(LOG);
    private final NextAttempt nextAttempt = new NextAttempt();
    private final AtomicReference<@Nullable Exception> failure = new AtomicReference<>();
    private final CountDownLatch closing = new CountDownLatch(1);

    /**
     * Both clocks are like {@link System#nanoTime}.
     *
     * @param jobClock measures jobs and runs
     * @param leaseClock says when leases are renewed and lost
     */
    public ConsumerContext(ConsumerCalls calls, Subscription subscription, boolean isTransactional, LongSupplier jobClock,
                    LongSupplier leaseClock) {
        this.prefetch = new PrefetchPolicy(Duration.ofMillis(400), jobClock);
        this.calls = calls;
        this.subscription = subscription;
        this.isTransactional = isTransactional;
        this.leaseClock = leaseClock;
    }

    ConsumerCalls calls() {
        return calls;
    }

    /** The time by which leases are measured. */
    long now() {
        return leaseClock.getAsLong();
    }

    Subscription subscription() {
        return subscription;
    }

    /** Whether the consumer acks in the transactions of its handler. */
    boolean isTransactional() {
        return isTransactional;
    }

    NextAttempt nextAttempt() {
        return nextAttempt;
    }

    DroppedStepWarning droppedSteps() {
        return droppedSteps;
    }

    Wakeup wakeup() {
        return wakeup;
    }

    /** Only the {@link PrefetchBuffer} calls the methods that are not thread-safe, under its lock. */
    PrefetchPolicy prefetch() {
        return prefetch;
    }

    Releases releases() {
        return releases;
    }

    TimedOutCalls timedOutCalls() {
        return timedOutCalls;
    }

    /** Holds the failure that keeps the consumer from working, or null. */
    AtomicReference<@Nullable Exception> failure() {
        return failure;
    }

    /** @param failures how many have happened in a row */
    void noteFailure(Exception thrown, int failures) {
        Exception e = thrown instanceof FailedCalls.NoTokenException missing ? missing.ofSupplier : thrown;
        failure.set(e);
        LOG.log(failures % FAILURES_PER_WARNING == 1 ? Level.WARNING : Level.DEBUG, "Queue " + subscription.queue() + ": " + e, e);
    }

    void close() {
        closing.countDown();
        wakeup.ring();
    }

    boolean isClosing() {
        return closing.getCount() == 0;
    }

    /** A random pause, so that calls which have had a conflict do not meet again. */
    void pauseBeforeRepetition(int repetition) {
        awaitClosing(ThreadLocalRandom.current().nextLong(1L << Math.min(repetition, 8)));
    }

    void pauseAfterFailedCall(int failures) {
        awaitClosing(Math.min(1000, 50L << Math.min(failures, 5)));
    }

    void awaitClosing(long millis) {
        try {
            closing.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            // only a consumer that is closing interrupts
        }
    }
}
