package dev.lockstep.worker;

import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.RetryBarrier;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Gives the leased messages of one handler back to their queue. No attempt counts for them. */
@NullMarked
final class LeaseReleases {
    private final RunningHandler worker;
    private final RetryBarrier barrier;
    private final MessageSource.Services services;
    private final AtomicInteger pending = new AtomicInteger();

    LeaseReleases(RunningHandler worker, RetryBarrier barrier, MessageSource.Services services) {
        this.worker = worker;
        this.barrier = barrier;
        this.services = services;
    }

    /** Whether a release has not committed yet. A new lease would overtake its messages. */
    boolean arePending() {
        return pending.get() > 0;
    }

    /** Records that a message will be delivered again. A handler that keeps the order takes no later one before it. */
    void awaitRedelivery(HeldMessage message) {
        if (worker.keepsOrder() && message.isShared()) {
            barrier.blockAt(message);
            releaseBuffered();
        }
    }

    /** Releases messages that could not be settled. They are delivered again after a pause. */
    void redeliver(List<HeldMessage> messages) {
        release(messages, MessageSource.PAUSE);
        awaitRedelivery(messages.getFirst());
    }

    /** Releases the messages that wait behind this running one in its ordered partition. */
    void releaseBehind(HeldMessage running) {
        services.releases().run(() -> services.leases().shorten(running), Objects.requireNonNull(running.lease()).lease().seconds(),
            () -> { });
    }

    /** Releases the buffered messages that have waited too long. */
    void releaseStale() {
        releaseRemoved(worker.buffer()::removeStale);
    }

    void releaseBuffered() {
        releaseRemoved(worker.buffer()::removeAll);
    }

    /** Counts as pending before the messages leave the buffer, so that a slot that finds it empty waits for them. */
    private void releaseRemoved(Supplier<List<HeldMessage>> removal) {
        pending.incrementAndGet();
        try {
            release(removal.get(), Duration.ZERO);
        } finally {
            pending.decrementAndGet();
        }
    }

    /** Releases those of the messages that have a lease. From now on, a handler's result for them has no effect. */
    void release(List<HeldMessage> messages, Duration delay) {
        worker.buffer().forget(messages);
        messages.stream().filter(held -> held.lease() != null).collect(Collectors.groupingBy(HeldMessage::token)).values().forEach(some -> {
            HeldMessage.LeasedBatch batch = Objects.requireNonNull(some.getFirst().lease());
            pending.incrementAndGet();
            services.releases().run(() -> services.leases().release(batch, some, delay.toMillis()), batch.lease().seconds(),
                pending::decrementAndGet);
        });
    }
}
