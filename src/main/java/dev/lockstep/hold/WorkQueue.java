package dev.lockstep.hold;

import dev.lockstep.claim.ClaimDecision;
import dev.lockstep.claim.Delivery;
import dev.lockstep.claim.PopRequest;
import dev.lockstep.claim.PopRequest.Subscription;
import dev.lockstep.claim.PopTarget;
import dev.lockstep.group.SubscriptionMode;
import dev.lockstep.hold.HeldMessage.LeasedBatch;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.json.CallMemory;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.pop.Pops;
import dev.lockstep.pop.WaitingPops;
import dev.lockstep.ready.ReadinessIndex;
import dev.lockstep.ready.ReadinessIndexes;
import dev.lockstep.ready.WaitingPop;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** A queue as the workers of one handler see it on this node: where there may be messages, and waiting for them. */
public final class WorkQueue {
    /** Opens queues for workers. */
    @ApplicationScoped
    public static class Factory {
        @Inject
        private Pops pops;
        @Inject
        private WaitingPops waitingPops;
        @Inject
        private ReadinessIndexes indexes;
        @Inject
        private Settings settings;

        /**
         * A queue for the workers of a group.
         *
         * @param fromStart where the group starts if it is new: at the first message or at its registration. Null for the server's default
         * @param batch the most messages of a lease
         * @param leaseSeconds 0 for the queue's leaseTime
         * @param where the stored form of the group's filter, or null
         */
        public WorkQueue of(Caller caller, String queue, String group, Boolean fromStart, int batch, long leaseSeconds, String where) {
            Subscription subscription = new Subscription(mode(fromStart), null);
            PopRequest request = new PopRequest(batch, 1, true, 0, group, false, leaseSeconds, subscription, false, where,
                PopRequest.Autopilot.OFF, 0);
            return new WorkQueue(pops, waitingPops, indexes, caller, queue, request);
        }

        private SubscriptionMode mode(Boolean fromStart) {
            if (fromStart == null) {
                return SubscriptionMode.of(settings.text(Setting.DEFAULT_SUBSCRIPTION_MODE));
            }
            return fromStart ? SubscriptionMode.ALL : SubscriptionMode.NEW;
        }
    }

    /**
     * The result of an attempt to hold messages.
     *
     * @param held in order; empty unless the outcome is {@code HELD}
     * @param later when to look again, null to wait for an event
     */
    public record HoldAttempt(Outcome outcome, List<HeldMessage> held, Duration later) {
        public enum Outcome {
            HELD,
            NOTHING,
            /** The transaction moved the group over messages without a delivery, and has to be committed. */
            MOVED,
            /** The group's cursor has to be created first. */
            NEEDS_CURSOR,
            /** The message has to be leased first. */
            MUST_LEASE
        }

        public static final HoldAttempt MUST_LEASE = new HoldAttempt(Outcome.MUST_LEASE, List.of(), null);
        static final HoldAttempt MOVED = new HoldAttempt(Outcome.MOVED, List.of(), Duration.ZERO);

        /** @param held empty if another consumer has the message */
        static HoldAttempt of(List<HeldMessage> held) {
            return new HoldAttempt(held.isEmpty() ? Outcome.NOTHING : Outcome.HELD, held, ClaimDecision.BUSY);
        }

        static HoldAttempt of(ClaimDecision decision) {
            Outcome outcome = !decision.claims().isEmpty() ? Outcome.NEEDS_CURSOR : decision.movesCursors() ? Outcome.MOVED : Outcome.NOTHING;
            return new HoldAttempt(outcome, List.of(), lookAgain(decision));
        }
    }

    /** @param later when to look again if there is no lease, null to wait for an event */
    public record LeaseAttempt(LeasedBatch lease, Duration later) {
    }

    private static Duration lookAgain(ClaimDecision decision) {
        // if the group was deleted, the index will notice and register it
        return decision.isUnregistered() ? ClaimDecision.BUSY
            : decision.later().stream().map(ClaimDecision.Later::delay).findFirst().orElse(null);
    }

    private static final int CURSORS_AT_ONCE = 256;

    private final Pops pops;
    private final WaitingPops waitingPops;
    private final ReadinessIndexes indexes;
    private final Caller caller;
    private final PopTarget target;
    private final PopRequest request;
    private volatile boolean limited;
    private volatile boolean plain = true;
    private volatile boolean leasesAhead;
    /** Until when the filter of the group need not be compared again, by {@link System#nanoTime()}. */
    private volatile long admittedUntil = System.nanoTime();
    private Set<Long> upcoming = Set.of();

    private WorkQueue(Pops pops, WaitingPops waitingPops, ReadinessIndexes indexes, Caller caller, String queue, PopRequest request) {
        this.pops = pops;
        this.waitingPops = waitingPops;
        this.indexes = indexes;
        this.caller = caller;
        this.target = PopTarget.queue(queue);
        this.request = request;
    }

    public Caller caller() {
        return caller;
    }

    String name() {
        return target.queue();
    }

    public PopRequest request() {
        return request;
    }

    /** Creates the queue and registers the group if they are missing. */
    public void open() {
        indexes.prepare(index(), request);
        admit();
    }

    /** Whether pops are in maintenance, and nothing is delivered. */
    public boolean isClosed() {
        return pops.areClosed();
    }

    /** A partition that may have a message. No other worker of this node gets it until it is released. */
    public Optional<Long> next() {
        ReadinessIndex index = index();
        indexes.prepare(index, request);
        admit();
        return index.hold();
    }

    /** Releases a partition. @param lookAgain when to look at it again without an event, null for never */
    public void release(long partitionId, Duration lookAgain) {
        index().release(partitionId, lookAgain);
    }

    /** Leases messages, in a transaction of its own. */
    public Optional<LeasedBatch> lease() {
        if (request.where() != null) {
            // a pop with a filter creates no queue
            indexes.prepare(index(), request);
        }
        return lease(() -> pops.attempt(caller, target, request));
    }

    /** The same from the partition that this worker has. @param ofShared how many messages to lease if consumers share it */
    public LeaseAttempt lease(long partitionId, int ofShared) {
        PopRequest sized = request.withBatch(leasesAhead && isShared(partitionId) ? ofShared : 1);
        Duration[] later = new Duration[1];
        Optional<LeasedBatch> lease = lease(() -> {
            Delivery delivery = pops.attempt(index(), sized, partitionId);
            limited = delivery.decision().candidates().stream().anyMatch(candidate -> candidate.limits() != null);
            later[0] = lookAgain(delivery.decision());
            return delivery;
        });
        return new LeaseAttempt(lease.orElse(null), later[0]);
    }

    /** Whether consumers share the partition message by message, as far as this node knows. */
    public boolean isShared(long partitionId) {
        return !index().shared(List.of(partitionId)).isEmpty();
    }

    /** Partitions that this node's workers will come to soon. None for one of those, whose slot would only repeat another's work. */
    synchronized Set<Long> upcoming(long partitionId) {
        if (upcoming.contains(partitionId)) {
            return Set.of();
        }
        Set<Long> next = index().peek(CURSORS_AT_ONCE).stream().filter(id -> !upcoming.contains(id)).collect(Collectors.toSet());
        upcoming = next.size() < CURSORS_AT_ONCE / 2 && !upcoming.isEmpty() ? upcoming : next;
        return next;
    }

    /** Whether it was a work queue at the last lease of shared messages, and allowed to lease more than can be handled at once. */
    public boolean leasesAhead() {
        return leasesAhead;
    }

    /** Whether the queue had limits at the last lease. Then every message has to be leased. */
    public boolean isLimited() {
        return limited;
    }

    /** Whether no option of the queue or the group had a say in the last claim that was decided. */
    boolean isPlain() {
        return plain;
    }

    void setPlain(boolean isPlain) {
        plain = isPlain;
    }

    private Optional<LeasedBatch> lease(Supplier<Delivery> attempt) {
        try {
            Delivery delivery = attempt.get();
            if (delivery.decision().shared() != null) {
                // a message that waits in this node would take a place of a limit, or be suspected of a crash
                leasesAhead = !delivery.decision().shared().rule().countsDeliveries();
            }
            return delivery.isEmpty() ? Optional.empty() : Optional.of(new LeasedBatch(request, delivery));
        } finally {
            // the number of handlers limits what they hold
            CallMemory.release();
        }
    }

    /** Prepares a wait for a ready partition. When one is ready, the action runs once. It must be short. */
    public Wait waiting(Runnable whenReady) {
        return new Wait(waitingPops, WaitingPop.ofWorker(caller, target, request, whenReady));
    }

    /** One wait. It may be ended before it begins. */
    public static final class Wait {
        private final WaitingPops waitingPops;
        private final WaitingPop worker;

        private Wait(WaitingPops waitingPops, WaitingPop worker) {
            this.waitingPops = waitingPops;
            this.worker = worker;
        }

        /** Begins to wait. The action may run before this returns. */
        public void begin() {
            waitingPops.await(worker);
        }

        public void end() {
            waitingPops.leave(worker);
        }
    }

    private ReadinessIndex index() {
        return indexes.of(caller.tenant(), target, request.group());
    }

    /** Claims take nothing from a group with another filter. This throws the reason. */
    private void admit() {
        if (request.where() != null && System.nanoTime() - admittedUntil >= 0) {
            pops.admit(caller, target, request);
            admittedUntil = System.nanoTime() + TimeUnit.SECONDS.toNanos(1);
        }
    }
}
