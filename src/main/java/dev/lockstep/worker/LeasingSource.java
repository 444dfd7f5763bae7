package dev.lockstep.worker;

import dev.lockstep.claim.MessageMemory;
import dev.lockstep.hold.HandlerQueue;
import dev.lockstep.hold.HandlerQueue.Found;
import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.HeldMessage.LeasedBatch;
import dev.lockstep.hold.HeldRepository.DatabaseSession;
import dev.lockstep.hold.Recheck;
import dev.lockstep.hold.RetryBarrier;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.queues.Picker;
import dev.lockstep.worker.Assignment.Ending;
import dev.lockstep.worker.spi.HandlerRegistration.Selecting;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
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
    private final LeaseReleases releases;
    /** Null unless the handler has a selector. */
    private final @Nullable Picker picker;
    private volatile long opensAt = System.nanoTime();

    LeasingSource(RunningHandler worker, HandlerQueue queue, RetryBarrier barrier, LeaseReleases releases, @Nullable Selecting selecting,
                  Services services) {
        this.worker = worker;
        this.queue = queue;
        this.services = services;
        this.buffer = worker.buffer();
        this.barrier = barrier;
        this.releases = releases;
        this.picker = selecting == null ? null
            : new Picker(worker.plan().queue(), page -> services.pulls().peek(Caller.ANONYMOUS, page), selecting.wanted());
    }

    /** Whether it is time for the next lease. A single slot gains nothing by leasing early, and would risk the order. */
    boolean needsMessages() {
        int slots = worker.plan().concurrency();
        return slots == 1 || !prefetches() ? buffer.size() == 0 : buffer.isLow(slots);
    }

    @Override
    public Poll poll(long partitionId) {
        if (mustAwaitRelease()) {
            return Poll.nothing(Recheck.after(PAUSE));
        }
        Found leased = (worker.keepsOrder() ? barrier.poll(partitionId) : Optional.<Found>empty())
            .orElseGet(() -> lease(partitionId));
        return accept(leased, ending -> queue.release(partitionId, ending.recheck()));
    }

    private Found lease(long partitionId) {
        if (!queue.isShared(partitionId)) {
            // only a bean with one slot has no other way to a run
            return worker.keepsOrder() && worker.speedsUpShortJobs() ? queue.leaseRun(partitionId, runLength())
                : queue.lease(partitionId, 1);
        }
        return buffer.size() == 0 ? queue.lease(partitionId, wanted()) : queue.prefetch(partitionId, wanted());
    }

    private int runLength() {
        return buffer.runLength(worker.messagesPerAck() > 1);
    }

    /** How many messages of a work queue to lease. Without prefetching, those of one call. */
    private int wanted() {
        return prefetches() ? buffer.wanted(worker.plan()) : worker.plan().messagesPerCall();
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
        return worker.plan().concurrency() == 1 && releases.arePending();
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
        if (System.nanoTime() - opensAt >= 0) {
            // unlike a pop, a picker does not create a deleted queue again
            opensAt = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
            queue.open();
        }
        HandlerPlan plan = worker.plan();
        MessageMemory memory = new MessageMemory(queue, false);
        return memory.during(() -> selector.next((partition, offsets) -> services.pulls()
                .take(Caller.ANONYMOUS, plan.queue(), partition, offsets, plan.leaseSeconds(), memory, queue.holder())
                .map(LeasedBatch::messages),
            leased -> leased.getFirst().message().offset()).orElse(List.of()),
            leased -> leased.stream().map(HeldMessage::message).toList());
    }

    private Optional<Assignment> pop() {
        List<HeldMessage> leased = worker.speedsUpShortJobs() ? queue.popRun(runLength())
            : queue.pop(queue.allowsPrefetch() ? Math.min(worker.plan().batch(), buffer.batchSize()) : 1);
        // an event wakes only one slot for a partition, but a work queue may have messages for many
        worker.wake(leased.stream().anyMatch(held -> held.lease() != null && held.lease().sharesMore()) ? 2 : 0);
        return assignWhole(leased);
    }

    /** Buffers the messages of a work queue, and assigns those of an ordered partition to the calling slot. */
    private Poll accept(Found leased, Consumer<Ending> afterTransaction) {
        List<HeldMessage> messages = leased.messages();
        if (messages.isEmpty() || messages.getFirst().isShared()) {
            buffer.add(messages);
            return Poll.nothing(leased.recheck());
        }
        if (!worker.plan().isTransactional()) {
            return new Poll(assignWhole(messages), leased.recheck());
        }
        Found locked = begin(messages, () -> services.messages().lock(messages.getFirst()));
        messages.stream().skip(locked.messages().size()).forEach(HeldMessage::releaseMemory);
        if (locked.messages().isEmpty()) {
            services.transaction().rollBack();
        }
        return new Poll(Assignment.of(locked.messages(), afterTransaction), locked.recheck());
    }

    private Optional<Assignment> assignWhole(List<HeldMessage> leased) {
        buffer.addRunning(leased);
        return Assignment.of(leased, ending -> end(leased, ending));
    }

    /** Takes the buffered messages for the next call. */
    Optional<Assignment> takeBuffered() {
        if (!worker.isWorking()) {
            return Optional.empty();
        }
        PrefetchBuffer.Taken taken = buffer.take(worker.plan().messagesPerCall());
        if (!taken.expired().isEmpty()) {
            releases.release(taken.expired(), Duration.ZERO);
        }
        List<HeldMessage> messages = taken.messages();
        boolean needsTransaction = worker.plan().isTransactional() && !messages.isEmpty();
        return Assignment.of(needsTransaction ? inNewTransaction(messages) : messages, ending -> end(messages, ending));
    }

    private List<HeldMessage> inNewTransaction(List<HeldMessage> leased) {
        DatabaseSession session = begin(leased, services.messages()::guard);
        return leased.stream().map(held -> held.in(session)).toList();
    }

    private <T> T begin(List<HeldMessage> leased, Supplier<T> statements) {
        try {
            return services.transaction().beginWith(worker.plan().timeout(), statements);
        } catch (RuntimeException | Error e) {
            releases.redeliver(leased);
            throw e;
        }
    }

    private void end(List<HeldMessage> messages, Ending ending) {
        if (ending instanceof Assignment.Split) {
            // an aborted job must not run again
            List<HeldMessage> lost = buffer.findLost(messages);
            lost.forEach(held -> HandlerCall.logLostLease(worker.log(), worker.plan(), held));
            // a release would undo the attempt of an expired lease, and the jobs would form the same list again
            buffer.forget(lost);
            buffer.repeatAlone(messages.stream().filter(held -> !lost.contains(held)).toList());
            worker.wake(messages.size() - 1);
        } else {
            buffer.done(messages);
        }
        // a call that was taken over has no slot that would do this
        if (!worker.isWorking()) {
            releases.releaseBuffered();
        }
    }
}
