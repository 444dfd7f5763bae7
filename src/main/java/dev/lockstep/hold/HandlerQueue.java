package dev.lockstep.hold;

import dev.lockstep.claim.Candidate;
import dev.lockstep.claim.ClaimDecision;
import dev.lockstep.claim.Delivery;
import dev.lockstep.claim.MessageMemory;
import dev.lockstep.claim.PopRequest;
import dev.lockstep.claim.PopTarget;
import dev.lockstep.group.SubscriptionMode;
import dev.lockstep.hold.HeldMessage.LeasedBatch;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.json.CallMemory;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.pop.PopCall;
import dev.lockstep.pop.PopGroups;
import dev.lockstep.pop.Pops;
import dev.lockstep.pop.WaitingPops;
import dev.lockstep.ready.ReadinessIndex;
import dev.lockstep.ready.ReadinessIndexes;
import dev.lockstep.ready.WaitingPop;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Push;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A queue as one handler sees it on this node: where there may be messages, leasing them, and waiting for them. */
@NullMarked
public final class HandlerQueue {
    private static final int CURSORS_AT_ONCE = 256;

    /** Opens queues for handlers. */
    @ApplicationScoped
    public static class Factory {
        @Inject
        private Pops pops;
        @Inject
        private PopGroups groups;
        @Inject
        private WaitingPops waitingPops;
        @Inject
        private ReadinessIndexes indexes;
        @Inject
        private Settings settings;
        @Inject
        private Transactions transactions;
        @Inject
        private HeldRepository held;
        @Inject
        private HeartbeatJob heartbeat;

        /**
         * A queue for the handlers of a group.
         *
         * @param fromStart whether a new group starts at the first message or at its registration; null for the server's default
         * @param batch the most messages of a lease
         * @param leaseSeconds 0 for the queue's leaseTime
         * @param where the stored form of the group's filter
         */
        public HandlerQueue of(String queue, String group, @Nullable Boolean fromStart, int batch, long leaseSeconds,
                               @Nullable String where) {
            SubscriptionMode mode = fromStart == null ? SubscriptionMode.ofHandlers(settings)
                : fromStart ? SubscriptionMode.ALL : SubscriptionMode.NEW;
            return new HandlerQueue(this, PopTarget.queue(queue), PopRequest.ofHandler(group, mode, batch, leaseSeconds, where));
        }
    }

    /** The messages that a poll of a partition has found, in order; maybe none. */
    public record Found(List<HeldMessage> messages, Recheck recheck) {
        public static Found nothing(Recheck recheck) {
            return new Found(List.of(), recheck);
        }

        static Found of(List<HeldMessage> messages, ClaimDecision decision) {
            // if the group was deleted, the index will notice and register it
            return new Found(messages, decision.isUnregistered() ? Recheck.after(ClaimDecision.BUSY)
                : decision.later().stream().map(later -> Recheck.after(later.delay())).findFirst().orElse(Recheck.ON_EVENT));
        }
    }

    private final Factory node;
    private final PopTarget target;
    private volatile PopRequest request;
    private volatile Consumer<UUID> onNewQueue = _ -> { };
    private volatile @Nullable UUID knownQueueId;
    private volatile boolean mayHaveLostFilter;
    private volatile boolean hasLimits;
    private volatile boolean isWorkQueue;
    private volatile boolean allowsPrefetch;
    /** Until when the filter of the group need not be compared again, by {@link System#nanoTime()}. */
    private volatile long admittedUntil = System.nanoTime();
    private volatile long expectsLargeUntil = System.nanoTime();
    private Set<Long> upcoming = Set.of();

    private HandlerQueue(Factory node, PopTarget target, PopRequest request) {
        this.node = node;
        this.target = target;
        this.request = request;
        this.mayHaveLostFilter = request.where() == null && !request.group().equals(Ack.QUEUE_MODE);
    }

    /** The same queue for a message-driven bean. */
    public HandlerQueue ofJms() {
        return new HandlerQueue(node, target, request.ofJms());
    }

    /** Lets its leases end early if this node dies. Only for a transactional handler, where a second run does no harm. */
    public void endLeasesWithNode() {
        request = request.heldBy(node.heartbeat.begin());
    }

    /** The holder of its leases; empty for none. */
    public String holder() {
        return request.holder();
    }

    /** Sets what gets the queue's id before the first message, and again when it changes. If that throws, no message is taken yet. */
    public void onNewQueue(Consumer<UUID> action) {
        onNewQueue = action;
    }

    String name() {
        return Objects.requireNonNull(target.queue());
    }

    PopRequest request() {
        return request;
    }

    /** Creates the queue and registers the group if they are missing. Throws if the group has another filter. */
    public void open() {
        ReadinessIndex index = index();
        node.indexes.prepare(index, request);
        index.refill().queueId().filter(id -> !id.equals(knownQueueId)).ifPresent(id -> {
            onNewQueue.accept(id);
            knownQueueId = id;
        });
        if (mayHaveLostFilter) {
            node.groups.requireNoFilter(Caller.ANONYMOUS, name(), request.group());
            mayHaveLostFilter = false;
        }
        if (request.where() != null && System.nanoTime() - admittedUntil >= 0) {
            node.pops.admit(Caller.ANONYMOUS, target, request);
            admittedUntil = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        }
    }

    /** Whether pops are in maintenance, and nothing is delivered. */
    public boolean isClosed() {
        return node.pops.areClosed();
    }

    /** A partition that may have a message. Nobody else on this node gets it until it is released. */
    public Optional<Long> nextPartition() {
        open();
        return index().hold();
    }

    /** Returns a partition to the other consumers of this node. */
    public void release(long partitionId, Recheck recheck) {
        index().release(partitionId, recheck instanceof Recheck.After after ? after.delay() : null);
    }

    /** Whether consumers share the partition message by message, as far as this node knows. */
    public boolean isShared(long partitionId) {
        return !index().shared(List.of(partitionId)).isEmpty();
    }

    /** Whether the queue has a rate limit or a concurrency limit. Each lease updates this. */
    public boolean hasLimits() {
        return hasLimits;
    }

    /** Whether the last lease was of a work queue. */
    public boolean isWorkQueue() {
        return isWorkQueue;
    }

    /** Whether a prefetched message counts toward no limit. Each lease updates this. */
    public boolean allowsPrefetch() {
        return allowsPrefetch;
    }

    /** Whether the acks of several jobs can share a step without a visible effect. */
    public boolean sharesAcks() {
        return allowsPrefetch && !node.pops.recordsSteps();
    }

    /** Whether a claim in a handler's transaction has lately met a large message, which the fast claim would take in vain. */
    public boolean expectsLarge() {
        return System.nanoTime() - expectsLargeUntil < 0;
    }

    void noteLarge() {
        expectsLargeUntil = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
    }

    /** Leases messages of any partition, as a client's pop does. */
    public List<HeldMessage> pop(int most) {
        return pop(request.withBatch(most));
    }

    /** Leases up to so many messages of an ordered partition, or one of a work queue. */
    public List<HeldMessage> popRun(int most) {
        return pop(request.forRun(most));
    }

    private List<HeldMessage> pop(PopRequest sized) {
        open();
        return lease(sized, false, one -> node.pops.attempt(Caller.ANONYMOUS, target, one)).messages();
    }

    /** Leases messages of a partition that the caller has, in a transaction of its own. */
    public Found lease(long partitionId, int most) {
        return lease(request.withBatch(most), false, one -> node.pops.attempt(index(), one, partitionId));
    }

    /** The same for a run, as in {@link #popRun}. */
    public Found leaseRun(long partitionId, int most) {
        return lease(request.forRun(most), false, one -> node.pops.attempt(index(), one, partitionId));
    }

    /** The same for messages that have to wait behind others. It stops before a large one. */
    public Found prefetch(long partitionId, int most) {
        return lease(request.withBatch(most), true, one -> node.pops.attempt(index(), one, partitionId));
    }

    /** Leases one particular message of a work queue, if it is due. */
    Found leaseOffset(long offset) {
        return lease(request.withBatch(1), false, one -> node.pops.claimAlone(new PopCall(Caller.DEFAULT_TENANT, one,
            new PopCall.Named(PopTarget.partition(name(), Push.DEFAULT_PARTITION), List.of(offset)))));
    }

    /** See {@link HeldRepository#firstRetry}. */
    Optional<HeldRepository.PendingRetry> firstRetry(Optional<HeldRepository.Own> own, boolean orAnyFailed) {
        return node.transactions.call(() -> node.held.firstRetry(Caller.DEFAULT_TENANT, name(), request.group(), own, orAnyFailed));
    }

    private Found lease(PopRequest sized, boolean isPrefetch, Function<PopRequest, Delivery> pop) {
        MessageMemory memory = new MessageMemory(this, isPrefetch);
        try {
            Delivery delivery = memory.during(() -> pop.apply(sized.reserving(memory)), Delivery::messages);
            for (Candidate candidate : delivery.decision().candidates()) {
                hasLimits = candidate.limits() != null;
                isWorkQueue = candidate.sharing() != null;
                allowsPrefetch = !candidate.rule().countsDeliveries();
            }
            return Found.of(new LeasedBatch(request, delivery).messages(), delivery.decision());
        } finally {
            // its batch may have popped large messages for other callers
            CallMemory.release();
        }
    }

    /** The partitions that are polled next, so that their cursors can be created together. Empty if another slot has done that. */
    synchronized Set<Long> upcoming(long partitionId) {
        if (upcoming.contains(partitionId)) {
            return Set.of();
        }
        Set<Long> next = index().peek(CURSORS_AT_ONCE).stream().filter(id -> !upcoming.contains(id)).collect(Collectors.toSet());
        upcoming = next.size() < CURSORS_AT_ONCE / 2 && !upcoming.isEmpty() ? upcoming : next;
        return next;
    }

    /** Prepares a wait for a ready partition. When one is ready, the action runs once. It must be short. */
    public Wait waiting(Runnable whenReady) {
        WaitingPop pop = WaitingPop.ofWorker(Caller.ANONYMOUS, target, request, whenReady);
        return new Wait(() -> node.waitingPops.await(pop), () -> node.waitingPops.leave(pop));
    }

    /** One wait. It may be ended before it begins, and its action may run before {@code begin} returns. */
    public record Wait(Runnable begin, Runnable end) {
    }

    private ReadinessIndex index() {
        return node.indexes.of(Caller.DEFAULT_TENANT, target, request.group());
    }
}
