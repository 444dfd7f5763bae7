package dev.lockstep.worker;

import dev.lockstep.hold.HandlerQueue;
import dev.lockstep.hold.HandlerQueue.Found;
import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.HeldMessages;
import dev.lockstep.hold.LeaseService;
import dev.lockstep.platform.json.CallMemory;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.pull.Pulls;
import dev.lockstep.queues.Picker;
import dev.lockstep.worker.Assignment.Ending;
import dev.lockstep.worker.spi.HandlerRegistration.Selecting;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * How a handler gets its next message. There are two ways, and {@link #next} chooses.
 *
 * <p><b>Locking</b> is for an ordered partition in transactional mode: the handler's own transaction claims the message, so a crash leaves
 * nothing behind. <b>Leasing</b> is for all else: a transaction of its own commits a lease first. Leased messages of a work queue wait in
 * the {@link Prefetch} for any slot.
 */
@NullMarked
final class MessageSource {
    /** The delay before a message is handled again whose attempt does not count. */
    static final Duration PAUSE = Duration.ofMillis(200);
    private static final System.Logger LOG = System.getLogger(MessageSource.class.getName());

    /** What all sources share. */
    record Services(HeldMessages messages, LeaseService leases, LeaseRenewals renewals, WorkerTransactionService transaction, Pulls pulls) {
    }

    private final RunningHandler worker;
    private final HandlerQueue queue;
    private final Services services;
    private final Prefetch prefetch;
    /** Null unless the handler selects its messages. */
    private final @Nullable Picker picker;
    /** For each ordered partition whose shared transaction was undone, how many messages still have to be handled alone. */
    private final Map<Long, Integer> alone = new ConcurrentHashMap<>();

    MessageSource(RunningHandler worker, HandlerQueue queue, @Nullable Selecting selecting, Services services) {
        this.worker = worker;
        this.queue = queue;
        this.services = services;
        this.prefetch = new Prefetch(services.renewals());
        this.picker = selecting == null ? null
            : new Picker(worker.plan().queue(), page -> services.pulls().peek(Caller.ANONYMOUS, page), selecting.wanted());
    }

    /** Empty if there is nothing to do. Otherwise the caller must {@link #end} it; in transactional mode, its transaction has begun. */
    Optional<Assignment> next() {
        if (picker != null) {
            return prefetched().or(() -> pick(picker));
        }
        if (!worker.plan().isTransactional() && !leasesAhead()) {
            return prefetched().or(this::pop);
        }
        while (prefetch.isLow() && worker.isWorking() && !queue.isClosed()) {
            Optional<Long> partition = queue.nextPartition();
            Optional<Assignment> taken = partition.flatMap(this::takeFrom).or(this::prefetched);
            if (taken.isPresent() || partition.isEmpty()) {
                return taken;
            }
        }
        return prefetched();
    }

    private boolean locks(long partitionId) {
        return worker.plan().isTransactional() && !queue.isShared(partitionId)
            && queue.lastLeased().filter(seen -> seen.limits() != null).isEmpty();
    }

    /** Not where a message that waits in this node would take a place of a limit, or be suspected of a crash. */
    private boolean leasesAhead() {
        return worker.plan().leasesAhead()
            && queue.lastLeased().filter(seen -> seen.sharing() != null && !seen.rule().countsDeliveries()).isPresent();
    }

    /** The slot keeps the partition while its transaction has locked the cursor. */
    private Optional<Assignment> takeFrom(long partitionId) {
        Found found = new Found(List.of(), PAUSE);
        try {
            found = (locks(partitionId) ? lock(partitionId) : Optional.<Found>empty()).orElseGet(() -> lease(partitionId));
        } finally {
            if (found.messages().isEmpty() || !worker.plan().isTransactional()) {
                alone.remove(partitionId);
                queue.release(partitionId, found.lookAgain());
                // one more slot comes for the partition, unless this one does
                worker.wake(prefetch.size() - (Duration.ZERO.equals(found.lookAgain()) ? 0 : 1));
            }
        }
        return Assignment.of(found.messages(), worker.plan().isTransactional() ? partitionId : null);
    }

    // -- locking ---------------------------------------------------------------------------------------------

    /** Empty if the database has found that the message must be leased. A claim that had to create or move the cursor is repeated once. */
    private Optional<Found> lock(long partitionId) {
        int most = alone.containsKey(partitionId) ? 1 : worker.plan().batch();
        for (int tries = 1; ; tries++) {
            Optional<Found> found = begin(List.of(), () -> services.messages().lock(queue, partitionId, most));
            if (found.isEmpty()) {
                services.transaction().rollBack();
            } else if (found.get().messages().isEmpty()) {
                services.transaction().commit();
            }
            if (tries > 1 || found.filter(none -> none.messages().isEmpty() && Duration.ZERO.equals(none.lookAgain())).isEmpty()) {
                return found;
            }
        }
    }

    /** Begins the handler's transaction with these statements. If that fails, the leased messages go back. */
    private <T> T begin(List<HeldMessage> leased, Supplier<T> statements) {
        try {
            services.transaction().begin(worker.plan().timeoutSeconds());
            return statements.get();
        } catch (RuntimeException e) {
            services.transaction().rollBack();
            release(leased, PAUSE);
            throw e;
        }
    }

    // -- leasing ---------------------------------------------------------------------------------------------

    private Found lease(long partitionId) {
        int places = worker.plan().concurrency() * worker.plan().batch();
        return accept(queue.lease(partitionId, leasesAhead() && queue.isShared(partitionId) ? prefetch.wanted(places) : 1));
    }

    /** No event tells which messages such a handler wants, so each slot that finds one starts another. */
    private Optional<Assignment> pick(Picker selector) {
        HandlerPlan plan = worker.plan();
        List<HeldMessage> picked;
        try {
            picked = selector.next((partition, offsets) -> services.pulls()
                    .take(Caller.ANONYMOUS, plan.queue(), partition, offsets, plan.leaseSeconds()).map(HeldMessage.LeasedBatch::messages),
                leased -> leased.get(0).message().offset()).orElse(List.of());
        } finally {
            CallMemory.release();
        }
        worker.wake(picked.size());
        return Assignment.of(accept(new Found(picked, null)).messages(), null).or(this::prefetched);
    }

    /** The whole lease is for this slot. An event wakes one slot for each partition, but a work queue may have messages for many. */
    private Optional<Assignment> pop() {
        List<HeldMessage> leased = queue.pop();
        prefetch.keep(leased);
        worker.wake(leased.stream().anyMatch(held -> held.lease() != null && held.lease().sharesMore()) ? 2 : 0);
        return Assignment.of(leased, null);
    }

    /** Returns what this slot has to handle of a new lease. */
    private Found accept(Found leased) {
        List<HeldMessage> messages = leased.messages();
        if (messages.isEmpty() || messages.get(0).isShared()) {
            prefetch.add(messages);
            return new Found(List.of(), leased.lookAgain());
        }
        if (!worker.plan().isTransactional()) {
            prefetch.keep(messages);
            return leased;
        }
        Found locked = begin(messages, () -> services.messages().lock(messages.get(0)));
        if (locked.messages().isEmpty()) {
            services.transaction().rollBack();
        }
        return locked;
    }

    /** A transaction takes further messages only as it needs them, so that other slots get their share. */
    private Optional<Assignment> prefetched() {
        Prefetch.Waiting first = worker.isWorking() ? prefetch.take(true).orElse(null) : null;
        if (first == null || !worker.plan().isTransactional()) {
            return first == null ? Optional.empty() : Assignment.of(List.of(first.message()), null);
        }
        String session = begin(List.of(first.message()), services.messages()::guard);
        return Optional.of(new Assignment(List.of(first.message().in(session)), null,
            () -> first.isAlone() ? Optional.empty() : prefetch.take(false).map(next -> next.message().in(session))));
    }

    // -- afterwards ------------------------------------------------------------------------------------------

    /** Messages whose shared transaction was undone come again, one by one, so that only the one that fails loses an attempt. */
    void end(Assignment taken, Ending ending) {
        Long partitionId = taken.partitionId();
        if (partitionId != null) {
            int left = ending.undone().isEmpty() ? alone.getOrDefault(partitionId, 1) - 1 : ending.undone().size();
            alone.compute(partitionId, (id, before) -> left > 0 && Duration.ZERO.equals(ending.lookAgain()) ? left : null);
            queue.release(partitionId, ending.lookAgain());
        } else if (ending.undone().isEmpty()) {
            prefetch.done(taken.messages());
        } else {
            prefetch.repeatAlone(ending.undone());
            worker.wake(ending.undone().size() - 1);
        }
    }

    /** Gives back those of the messages that have a lease. Their attempt does not count, and a handler's result has no effect any more. */
    void release(List<HeldMessage> messages, Duration delay) {
        prefetch.forget(messages);
        try {
            messages.stream().filter(held -> held.lease() != null).collect(Collectors.groupingBy(HeldMessage::token)).values()
                .forEach(some -> services.leases().release(Objects.requireNonNull(some.get(0).lease()), some, delay.toMillis()));
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.DEBUG, "a lease could not be released, and will expire", e);
        }
    }

    /** The handlers do not return. The leases of those that have a transaction are left to expire, because it may still hold locks. */
    void abandon() {
        release(prefetch.removeStale(true), Duration.ZERO);
        if (worker.plan().isTransactional()) {
            prefetch.forget(prefetch.all());
        } else {
            release(prefetch.all(), Duration.ZERO);
        }
    }

    Prefetch prefetch() {
        return prefetch;
    }
}
