package dev.lockstep.worker;

import dev.lockstep.hold.HandlerQueue;
import dev.lockstep.hold.HandlerQueue.Found;
import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.HeldRepository.DatabaseSession;
import dev.lockstep.hold.Recheck;
import dev.lockstep.hold.RetryBarrier;
import dev.lockstep.platform.json.CallMemory;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.queues.Picker;
import dev.lockstep.worker.Assignment.Ending;
import dev.lockstep.worker.spi.HandlerRegistration.Selecting;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Commits a lease before the handler is called: on work queues, with limits or a selector, and in regular mode. The leased messages of a
 * work queue wait in the {@link PrefetchBuffer} for any slot.
 */
@NullMarked
final class LeasingSource implements MessageSource {
    private final RunningHandler worker;
    private final HandlerQueue queue;
    private final Services services;
    private final PrefetchBuffer buffer;
    private final RetryBarrier barrier;
    /** Null unless the handler has a selector. */
    private final @Nullable Picker picker;
    /** Releases that have not committed yet. A new lease would overtake their messages. */
    private final AtomicInteger releasing = new AtomicInteger();

    LeasingSource(RunningHandler worker, HandlerQueue queue, @Nullable Selecting selecting, Services services) {
        this.worker = worker;
        this.queue = queue;
        this.services = services;
        this.buffer = new PrefetchBuffer(services.renewals());
        this.barrier = new RetryBarrier(queue);
        this.picker = selecting == null ? null
            : new Picker(worker.plan().queue(), page -> services.pulls().peek(Caller.ANONYMOUS, page), selecting.wanted());
    }

    // -- leasing ---------------------------------------------------------------------------------------------

    /** Whether it is time for the next lease. A single slot gains nothing by leasing early, and would risk the order. */
    boolean needsMessages() {
        int slots = worker.plan().concurrency();
        return slots == 1 ? buffer.size() == 0 : buffer.isLow(slots);
    }

    @Override
    public Poll poll(long partitionId) {
        if (mustAwaitRelease()) {
            return Poll.nothing(Recheck.after(PAUSE));
        }
        Found leased = (worker.keepsOrder() ? barrier.poll(partitionId) : Optional.<Found>empty())
            .orElseGet(() -> queue.lease(partitionId, prefetches() && queue.isShared(partitionId) ? buffer.wanted(worker.plan()) : 1));
        return accept(leased, ending -> queue.release(partitionId, ending.recheck()));
    }

    /** Whether to use {@link #pollAnyPartition}: a selector searches by itself, and slots without prefetching pop concurrently. */
    boolean choosesPartitions() {
        return picker != null || (!worker.plan().isTransactional() && !prefetches() && !worker.keepsOrder());
    }

    Optional<Assignment> pollAnyPartition() {
        return picker != null ? select(picker) : pop();
    }

    private boolean prefetches() {
        return worker.plan().leasesAhead() && queue.isWorkQueue() && queue.allowsPrefetch();
    }

    private boolean mustAwaitRelease() {
        return worker.plan().concurrency() == 1 && releasing.get() > 0;
    }

    private Optional<Assignment> select(Picker selector) {
        if (mustAwaitRelease()) {
            return Optional.empty();
        }
        Found leased = barrier.pollOwn().orElseGet(() -> new Found(pick(selector), Recheck.ON_EVENT));
        // no event says which messages match, so a slot that has found one wakes the next slot
        worker.wake(leased.messages().size());
        return accept(leased, ending -> { }).assignment().or(this::takeBuffered);
    }

    private List<HeldMessage> pick(Picker selector) {
        HandlerPlan plan = worker.plan();
        try {
            return selector.next((partition, offsets) -> services.pulls()
                    .take(Caller.ANONYMOUS, plan.queue(), partition, offsets, plan.leaseSeconds()).map(HeldMessage.LeasedBatch::messages),
                leased -> leased.get(0).message().offset()).orElse(List.of());
        } finally {
            CallMemory.release();
        }
    }

    private Optional<Assignment> pop() {
        List<HeldMessage> leased = queue.pop(queue.allowsPrefetch() ? Math.min(worker.plan().batch(), buffer.batchSize()) : 1);
        // an event wakes only one slot for a partition, but a work queue may have messages for many
        worker.wake(leased.stream().anyMatch(held -> held.lease() != null && held.lease().sharesMore()) ? 2 : 0);
        return assignWhole(leased);
    }

    // -- assigning -------------------------------------------------------------------------------------------

    /** Buffers the messages of a work queue, and assigns those of an ordered partition to the calling slot. */
    private Poll accept(Found leased, Consumer<Ending> afterTransaction) {
        List<HeldMessage> messages = leased.messages();
        if (messages.isEmpty() || messages.get(0).isShared()) {
            buffer.add(messages);
            return Poll.nothing(leased.recheck());
        }
        if (!worker.plan().isTransactional()) {
            return new Poll(assignWhole(messages), leased.recheck());
        }
        Found locked = begin(messages.get(0), () -> services.messages().lock(messages.get(0)));
        if (locked.messages().isEmpty()) {
            services.transaction().rollBack();
        }
        return new Poll(Assignment.of(locked.messages(), afterTransaction), locked.recheck());
    }

    private Optional<Assignment> assignWhole(List<HeldMessage> leased) {
        buffer.addRunning(leased);
        return Assignment.of(leased, ending -> end(leased, ending));
    }

    /** Takes the next buffered message. A shared transaction takes further ones as it needs them, so other slots get their share. */
    Optional<Assignment> takeBuffered() {
        PrefetchBuffer.Waiting first = worker.isWorking() ? takeUnexpired() : null;
        if (first == null) {
            return Optional.empty();
        }
        if (!worker.plan().isTransactional()) {
            return Optional.of(new Assignment(List.of(first.message()), Optional::empty, this::end));
        }
        DatabaseSession session = begin(first.message(), services.messages()::guard);
        return Optional.of(new Assignment(List.of(first.message().in(session)),
            () -> first.isAlone() ? Optional.empty() : buffer.takeToShare().map(next -> next.message().in(session)), this::end));
    }

    private PrefetchBuffer.@Nullable Waiting takeUnexpired() {
        List<HeldMessage> expired = new ArrayList<>();
        Optional<PrefetchBuffer.Waiting> next = buffer.take();
        for (; next.isPresent() && next.get().hasExpired(); next = buffer.take()) {
            expired.add(next.get().message());
        }
        if (!expired.isEmpty()) {
            release(expired, Duration.ZERO);
        }
        return next.orElse(null);
    }

    private <T> T begin(HeldMessage leased, Supplier<T> statements) {
        try {
            return services.transaction().beginWith(worker.plan().timeoutSeconds(), statements);
        } catch (RuntimeException | Error e) {
            redeliver(List.of(leased));
            throw e;
        }
    }

    private void end(List<HeldMessage> messages, Ending ending) {
        if (ending.undone().isEmpty()) {
            buffer.done(messages);
        } else {
            buffer.repeatAlone(ending.undone());
            worker.wake(ending.undone().size() - 1);
        }
    }

    /** Records how long a slot in regular mode took for a message. This sizes the batches that {@code maxInFlight} allows. */
    void recordDuration(Duration took) {
        if (worker.plan().batch() > 1) {
            buffer.recordDuration(took);
        }
    }

    int buffered() {
        return buffer.size();
    }

    /** Whether another consumer may have the message by now. */
    boolean isLost(HeldMessage message) {
        return buffer.isLost(message);
    }

    // -- releasing -------------------------------------------------------------------------------------------

    /** Records that a message will be delivered again. A handler that keeps the order takes no later one before it. */
    void awaitRedelivery(HeldMessage message) {
        if (worker.keepsOrder() && message.isShared()) {
            barrier.blockAt(message);
            releaseBuffered();
        }
    }

    /** Releases messages that could not be settled. They are delivered again after a pause, and the attempt does not count. */
    void redeliver(List<HeldMessage> messages) {
        release(messages, PAUSE);
        awaitRedelivery(messages.get(0));
    }

    boolean hasStale() {
        return buffer.hasStale();
    }

    /** Releases the buffered messages that have waited too long. */
    void releaseStale() {
        releaseRemoved(buffer::removeStale);
    }

    void releaseBuffered() {
        releaseRemoved(buffer::removeAll);
    }

    /** Counts as a release before the messages leave the buffer, so that a slot that finds it empty waits for them. */
    private void releaseRemoved(Supplier<List<HeldMessage>> removal) {
        releasing.incrementAndGet();
        try {
            release(removal.get(), Duration.ZERO);
        } finally {
            releasing.decrementAndGet();
        }
    }

    /** Releases those of the messages that have a lease. From now on, a handler's result for them has no effect. */
    void release(List<HeldMessage> messages, Duration delay) {
        buffer.forget(messages);
        messages.stream().filter(held -> held.lease() != null).collect(Collectors.groupingBy(HeldMessage::token)).values().forEach(some -> {
            HeldMessage.LeasedBatch batch = Objects.requireNonNull(some.get(0).lease());
            releasing.incrementAndGet();
            services.releases().run(() -> services.leases().release(batch, some, delay.toMillis()), batch.lease().seconds(),
                releasing::decrementAndGet);
        });
    }

    /** Gives up on calls that do not return at a stop. A transaction may still hold locks, so its lease is left to expire. */
    void abandon() {
        releaseBuffered();
        if (worker.plan().isTransactional()) {
            buffer.forget(buffer.all());
        } else {
            release(buffer.all(), Duration.ZERO);
        }
    }
}
