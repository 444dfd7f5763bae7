package dev.lockstep.client;

import dev.lockstep.internal.PrefetchPolicy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the parts of one consumer have in common. */
@NullMarked
final class ConsumerContext {
    static final System.Logger LOG = System.getLogger("dev.lockstep.client.Consumer");

    private final Calls calls;
    private final Subscription subscription;
    private final RepeatableCalls briefCalls;
    private final PrefetchPolicy prefetch = new PrefetchPolicy(Duration.ofMillis(400), System::nanoTime);
    private final Releases releases = new Releases();
    private final CountDownLatch closing = new CountDownLatch(1);

    ConsumerContext(Calls calls, Subscription subscription) {
        this.calls = calls;
        this.subscription = subscription;
        this.briefCalls = new RepeatableCalls(calls.with(Duration.ofSeconds(2)));
    }

    Calls calls() {
        return calls;
    }

    /** Calls that are retried for only two seconds, for renewals and releases. */
    RepeatableCalls briefCalls() {
        return briefCalls;
    }

    Subscription subscription() {
        return subscription;
    }

    /** Only the {@link PrefetchBuffer} changes it, under its lock. */
    PrefetchPolicy prefetch() {
        return prefetch;
    }

    Releases releases() {
        return releases;
    }

    /** Calls the handler through the subscription's observer. */
    <T> @Nullable T call(List<ReceivedMessage> messages, Callable<T> handler) throws Exception {
        try {
            return subscription.observer().aroundCall(messages, handler);
        } finally {
            // an interrupt that the handler leaves behind would fail the ack, so it is kept only during a stop
            if (Thread.interrupted() && isClosing()) {
                Thread.currentThread().interrupt();
            }
        }
    }

    void close() {
        closing.countDown();
    }

    boolean isClosing() {
        return closing.getCount() == 0;
    }

    void awaitClosing(long millis) {
        try {
            closing.await(millis, TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            // only a consumer that is closing interrupts
        }
    }
}
