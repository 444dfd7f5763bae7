package dev.lockstep.pop;

import dev.lockstep.claim.Candidate;
import dev.lockstep.claim.Delivery;
import dev.lockstep.claim.PopRequest;
import dev.lockstep.claim.PopTarget;
import dev.lockstep.platform.batch.BatchCommitter;
import dev.lockstep.platform.batch.Lanes;
import dev.lockstep.platform.connection.ClientConnection;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.FailureLog;
import dev.lockstep.platform.maintenance.Switch;
import dev.lockstep.platform.maintenance.Switches;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.trace.SpanLinks;
import dev.lockstep.ready.ReadinessIndex;
import dev.lockstep.ready.ReadinessIndex.Selection;
import dev.lockstep.ready.ReadinessIndexes;
import dev.lockstep.step.Ack;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * Claims messages for pops: the readiness index says where to look, the database what there is.
 *
 * <p>Small pops of concurrent clients share a transaction, with a lease for each. Such a batch skips locked cursors. Where it creates
 * cursors, or retention is about to remove messages, it waits 50 ms for a lock; after that each pop gets its own transaction.
 */
@ApplicationScoped
public class Pops {
    private static final FailureLog LOSSES =
        new FailureLog(System.getLogger(Pops.class.getName()), "a pop with autoAck may have lost messages");
    /** When to look again at partitions after a failed attempt. */
    private static final Duration AFTER_FAILURE = Duration.ofMillis(200);
    /** A pop that finds nothing looks at more and more partitions at once, up to so many. */
    private static final int MAX_AT_ONCE = 32;
    /** For so long a pop passes messages that are not for its group. The next pop goes on from there. */
    private static final long MAX_SEARCH_NANOS = TimeUnit.SECONDS.toNanos(10);
    /** So often a pop that does not wait looks again for what other pops have left. */
    private static final int MAX_LOOKS_AGAIN = 12;

    @Inject
    private Lanes lanes;
    @Inject
    private PopService service;
    @Inject
    private Transactions transactions;
    @Inject
    private ReadinessIndexes indexes;
    @Inject
    private Switches switches;
    @Inject
    private OrderedQueues ordered;
    @Inject
    private PopGroups groups;
    @Inject
    private ReleaseRetries releases;

    private BatchCommitter<PopCall, Delivery> batches;

    @PostConstruct
    void start() {
        batches = new BatchCommitter<>(calls -> service.claim(calls, PopService.Company.POPS), lanes, PopCall.MAX_MESSAGES_OF_BATCH);
    }

    /** Whether pops are in maintenance, and find nothing. */
    public boolean areClosed() {
        return switches.isOn(Switch.POP_MAINTENANCE);
    }

    public boolean recordsSteps() {
        return switches.isOn(Switch.RECORD_STEPS);
    }

    /** Claims what can be delivered now; the delivery is empty if there is nothing. Must not be called inside a transaction. */
    public Delivery attempt(Caller caller, PopTarget target, PopRequest request) {
        if (areClosed()) {
            return Delivery.nothing(request);
        }
        admit(caller, target, request);
        if (target.isPinned()) {
            Delivery delivery = attemptPinned(caller, target, request);
            if (delivery.isEmpty() && delivery.decision().candidates().stream().noneMatch(Candidate::hasCursor)) {
                groups.keepPosition(caller, target, request, delivery.decision().nextCreatedAt());
            }
            return delivery;
        }
        ReadinessIndex index = indexes.of(caller.tenant(), target, request.group());
        Delivery delivery = attempt(index, request);
        if (delivery.isEmpty() && delivery.decision().mayFindMore()) {
            return attempt(index, request);
        }
        return request.waits() || !delivery.isEmpty() ? delivery : lookAgain(index, request, delivery);
    }

    /** A pop that waits is woken when others give partitions back. One that does not must not say meanwhile that there is nothing. */
    private Delivery lookAgain(ReadinessIndex index, PopRequest request, Delivery first) {
        long start = System.nanoTime();
        indexes.checkLeases(index);
        Delivery delivery = first;
        for (int looks = 0; delivery.isEmpty() && looks < MAX_LOOKS_AGAIN && hasTime(start) && index.mayHaveMore(); looks++) {
            delivery = attempt(index, request);
        }
        return delivery;
    }

    /** Refuses a pop that does not fit its queue or its group. */
    public void admit(Caller caller, PopTarget target, PopRequest request) {
        ordered.requireFor(caller, target, request);
        groups.requireFilter(caller, target, request);
    }

    private Delivery attempt(ReadinessIndex index, PopRequest request) {
        indexes.prepare(index, request);
        if (request.autopilot() != PopRequest.Autopilot.CHOOSES_PARTITIONS) {
            return search(index, request);
        }
        try {
            return search(index, index.beginPiloted(request));
        } finally {
            index.endPiloted();
        }
    }

    private static boolean hasTime(long start) {
        return System.nanoTime() - start < MAX_SEARCH_NANOS;
    }

    private Delivery search(ReadinessIndex index, PopRequest request) {
        long start = System.nanoTime();
        Selection selection = index.select();
        Delivery delivery = Delivery.nothing(request);
        int limit = request.partitions();
        List<Long> next = selection.first(request);
        while (!next.isEmpty()) {
            try {
                delivery = claim(index, new PopCall(index.tenant(), request, next, selection::next).reading(index.target()));
            } finally {
                selection.endAttempt();
            }
            limit = Math.max(limit, Math.min(2 * limit, MAX_AT_ONCE));
            selection.learn(delivery.decision());
            next = delivery.isEmpty() && !delivery.decision().isUnregistered() && hasTime(start) ? selection.next(limit) : List.of();
        }
        return delivery;
    }

    /** Claims from one partition, for a worker that has taken it out of the index. */
    public Delivery attempt(ReadinessIndex index, PopRequest request, long partitionId) {
        return claim(index, new PopCall(index.tenant(), request, List.of(partitionId), limit -> List.of()).reading(index.target()));
    }

    private Delivery claim(ReadinessIndex index, PopCall call) {
        Set<Long> shared = index.shared(call.partitionIds());
        try {
            Optional<Delivery> batched = call.fitsBatch() && !index.isFiltered()
                ? releasingOnFailure(call, () -> batches.commit(call.sharing(shared).under(index.limits(call.partitionIds()))))
                : Optional.empty();
            Delivery delivery = batched.orElseGet(() -> claimAlone(call));
            if (!shared.isEmpty()) {
                index.forgetSharing(shared.stream()
                    .filter(id -> delivery.decision().candidates().stream().noneMatch(found -> found.partitionId() == id)).toList());
            }
            index.learn(delivery, call.request().autoAck());
            return delivery;
        } catch (RuntimeException e) {
            call.partitionIds().forEach(id -> index.addLater(id, AFTER_FAILURE));
            throw e;
        }
    }

    /** Claims in a transaction of its own. */
    public Delivery claimAlone(PopCall call) {
        return releasingOnFailure(call, () -> transactions.retry(() -> service.claim(List.of(call), PopService.Company.NONE)))
            .get(0).orElseThrow();
    }

    /** Claims from one partition, and goes on behind messages that are given up or not for the group. */
    public Delivery claimNamed(UUID tenant, PopRequest request, PopCall.Named named) {
        long start = System.nanoTime();
        while (true) {
            Delivery delivery = claimAlone(new PopCall(tenant, request, named));
            // that a work queue has more does not help a call for chosen messages
            boolean mayFindMore = delivery.decision().mayFindMore() && (named.offsets().isEmpty() || delivery.decision().shared() == null);
            if (!delivery.isEmpty() || !mayFindMore || !hasTime(start)) {
                return delivery;
            }
        }
    }

    /** If the connection is lost during the commit, the claim may exist although no consumer knows of it. */
    private <T> T releasingOnFailure(PopCall call, Supplier<T> claim) {
        try {
            return claim.get();
        } catch (RuntimeException e) {
            call.leased().ifPresent(delivery -> releaseLater(call.request(), delivery));
            throw call.hasSettled() && DatabaseFailure.of(e) == DatabaseFailure.OUTCOME_UNKNOWN ? new UncertainAckException(e) : e;
        }
    }

    private void releaseLater(PopRequest request, Delivery leased) {
        releases.runLater(() -> service.releaseIfLeased(request, leased), leased.claims().get(0).leaseSeconds());
    }

    /** A pop of one partition needs no index to find it, only to wait for it. */
    private Delivery attemptPinned(Caller caller, PopTarget target, PopRequest request) {
        if (!request.waits()) {
            return claimNamed(caller.tenant(), request, new PopCall.Named(target, List.of()));
        }
        ReadinessIndex index = indexes.of(caller.tenant(), target, request.group());
        // taken out first, so that an event that arrives meanwhile puts it back
        index.take(1);
        Delivery delivery = claimAlone(PopCall.named(caller.tenant(), request, target));
        index.learn(delivery, request.autoAck());
        return delivery;
    }

    /**
     * Chooses what the pop of a step may claim from: the partitions whose turn it is, and if these are too few, those that the step settles.
     * Call {@link #learn} once the step has ended.
     */
    public StepPop prepare(Caller caller, StepPop pop, List<Ack> settled) {
        PopRequest request = pop.request();
        if (areClosed()) {
            return new StepPop(pop.target(), request, null, new PopCall(caller.tenant(), request, List.of(), limit -> List.of()));
        }
        admit(caller, pop.target(), request);
        if (pop.target().isPinned()) {
            groups.keepPosition(caller, pop.target(), request, null);
            return new StepPop(pop.target(), request, null, PopCall.named(caller.tenant(), request, pop.target()));
        }
        ReadinessIndex index = indexes.of(caller.tenant(), pop.target(), request.group());
        indexes.prepare(index, request);
        List<Long> own = settled.stream().filter(ack -> ack.consumerGroup().equals(request.group())).map(Ack::partitionId).toList();
        if (own.isEmpty() && index.ready() == 0) {
            indexes.checkLeases(index);
        }
        Set<Long> candidates = new LinkedHashSet<>(index.take(request, own));
        IntFunction<List<Long>> more = _ -> List.of();
        if (candidates.size() < request.partitions() && index.fill(List.copyOf(candidates), request)) {
            more = index::take;
        } else if (candidates.size() < request.partitions()) {
            candidates.addAll(index.deliverable(own.stream()));
        }
        return new StepPop(pop.target(), request, index, new PopCall(caller.tenant(), request, List.copyOf(candidates), more)
            .reading(pop.target()).sharing(index.shared(candidates)).under(index.limits(candidates)));
    }

    /**
     * Tells the readiness index what became of the partitions.
     *
     * @param delivery null if the step has failed. It may have committed anyway, so its lease is released
     */
    public void learn(StepPop pop, Delivery delivery) {
        if (delivery == null) {
            pop.call().leased().ifPresent(leased -> releaseLater(pop.request(), leased));
        }
        if (pop.index() == null) {
            return;
        }
        if (delivery == null || delivery.decision().candidates().isEmpty()) {
            pop.call().partitionIds().forEach(pop.index()::add);
        } else {
            pop.index().learn(delivery, pop.request().autoAck());
        }
    }

    /** Returns what the client receives of the delivery. If the client has gone, that is nothing, and the messages are released. */
    public Delivery received(PopRequest request, Delivery delivery, ClientConnection connection) {
        if (!delivery.isEmpty() && !connection.endWatchBeforeOk()) {
            release(request, delivery);
            return Delivery.nothing(request);
        }
        delivery.link(SpanLinks.ofThisCall());
        return delivery;
    }

    /**
     * Releases messages that a client did not receive. Without a lease it tries only once, because a retry could rewind the group twice.
     */
    public void release(PopRequest request, Delivery delivery) {
        try {
            transactions.retry(() -> {
                service.release(request, delivery);
                return null;
            });
        } catch (RuntimeException e) {
            if (delivery.leaseToken() == null) {
                LOSSES.add("its client has left, and their release failed", e);
            } else {
                releaseLater(request, delivery);
            }
        }
    }
}
