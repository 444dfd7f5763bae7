package dev.lockstep.ready;

import dev.lockstep.claim.ClaimDecision;
import dev.lockstep.claim.Delivery;
import dev.lockstep.claim.PopRequest;
import dev.lockstep.claim.PopTarget;
import dev.lockstep.limit.Limits;
import dev.lockstep.limit.Uptime;
import dev.lockstep.platform.wake.PartitionsReady;
import dev.lockstep.platform.wake.RemotePartitionsReady;
import dev.lockstep.ready.KnownPartitions.Paused;
import dev.lockstep.ready.ReadinessRepository.Page;
import dev.lockstep.ready.RoundRobin.Partition;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What this node knows about the partitions that a consumer group may read: which of them may have messages to claim, which will have at a
 * known time, and which pops wait for them. So the cost of a pop does not depend on the number of idle partitions.
 *
 * <p>Everything here is a hint; a claim is decided by the database. A partition is taken out before the database is asked about it. So an
 * event that arrives in between puts it back, and nothing is missed. {@link Refill} finds what no event has reported.
 */
public final class ReadinessIndex {
    /** If a group has more partitions with messages, some are dropped; later refills bring them. */
    static final int MAX_PARTITIONS = 100_000;

    private final UUID tenant;
    private final PopTarget target;
    private final String group;
    private final Refill refill;
    private final LimitGates gates = new LimitGates();
    private final KnownPartitions partitions;
    private final Reports reports;
    private final WideAttempts wide = new WideAttempts();
    private final Deque<WaitingPop> waiting = new ArrayDeque<>();
    /** Pops that were woken and have not looked for partitions yet. */
    private int woken;
    private int held;
    /** Pops with autopilot that look for messages at the moment. */
    private int piloted;
    private volatile boolean ofPlainGroup;
    private volatile boolean filtered;
    private long usedAt = Uptime.now();

    ReadinessIndex(UUID tenant, PopTarget target, String group, Paused paused) {
        this(tenant, target, group, paused, MAX_PARTITIONS);
    }

    ReadinessIndex(UUID tenant, PopTarget target, String group, Paused paused, int maxPartitions) {
        this.tenant = tenant;
        this.target = target;
        this.group = group;
        this.refill = new Refill(target, group, Uptime::now);
        this.partitions = new KnownPartitions(group, paused, maxPartitions, refill, gates);
        this.reports = new Reports(target, group, partitions, gates, refill);
    }

    public UUID tenant() {
        return tenant;
    }

    public PopTarget target() {
        return target;
    }

    public String group() {
        return group;
    }

    public Refill refill() {
        return refill;
    }

    void noteGroup(boolean conflates, boolean hasFilter) {
        ofPlainGroup = !conflates && !hasFilter;
        filtered = hasFilter;
    }

    /** Whether the group is known to have neither conflation nor a filter. */
    public boolean isOfPlainGroup() {
        return ofPlainGroup;
    }

    /** Whether the group has a filter. Its pops may read for a while, so they share no transaction with other calls. */
    public boolean isFiltered() {
        return filtered;
    }

    /** Sizes a pop by the others that are under way. It is one of them until {@link #endPiloted}. */
    public synchronized PopRequest beginPiloted(PopRequest request) {
        piloted++;
        return request.sharing(ready(), piloted + woken + waiting.size());
    }

    public synchronized void endPiloted() {
        piloted--;
    }

    // -- what is ready ---------------------------------------------------------------------------------------

    /** How many partitions may have messages to claim now. */
    public synchronized int ready() {
        addDue();
        return partitions.ready();
    }

    /** Whether nothing is known to be ready, not even what a limit holds back. */
    synchronized boolean isEmpty() {
        return ready() == 0 && gates.isEmpty();
    }

    /** Takes out the partitions whose turn it is, at most so many. What becomes of them is to be told by {@link #learn}. */
    public synchronized List<Long> take(int limit) {
        addDue();
        return partitions.take(limit);
    }

    /**
     * Takes out as many as the pop probably needs. Its transaction settles messages of these partitions first, so limits may allow others.
     */
    public synchronized List<Long> take(PopRequest request, List<Long> settled) {
        settled.stream().map(partitions::find).filter(Objects::nonNull)
            .forEach(known -> gates.release(known.queueId, known, true).forEach(partitions::add));
        addDue();
        return partitions.take(request.partitions(), request);
    }

    /** Whether these partitions probably have all the messages that the pop asks for. */
    public synchronized boolean fill(List<Long> partitionIds, PopRequest request) {
        return partitions.fill(partitionIds, request);
    }

    /** Those of the partitions that belong to the target, as far as the index knows, and are not paused. */
    public synchronized List<Long> deliverable(Stream<Long> partitionIds) {
        return partitionIds.map(partitions::find).filter(known -> known != null && !partitions.isPaused(known)).map(known -> known.id).toList();
    }

    /** The partitions whose turn comes next, without taking them. */
    public synchronized List<Long> peek(int limit) {
        return partitions.peek(limit);
    }

    /** Those of the partitions that consumers share, as far as the index knows. */
    public synchronized Set<Long> shared(Collection<Long> partitionIds) {
        Set<Long> shared = new HashSet<>();
        for (long id : partitionIds) {
            Partition known = partitions.find(id);
            if (known != null && known.shared) {
                shared.add(id);
            }
        }
        return shared;
    }

    /** The limits that claims from these partitions lock, as far as the index knows. */
    public synchronized List<Limits.Key> limits(Collection<Long> partitionIds) {
        return partitionIds.stream().map(partitions::find).filter(known -> known != null && known.limitKey != null)
            .map(known -> known.limitKey).toList();
    }

    /** A pop has learnt nothing of these partitions: they may be gone. The next one takes them out like any other. */
    public synchronized void forgetSharing(Collection<Long> partitionIds) {
        shared(partitionIds).forEach(id -> partitions.get(id).shared = false);
    }

    private void addDue() {
        usedAt = Uptime.now();
        partitions.addDue(usedAt);
    }

    /** Forgets finished partitions, and those of a deleted queue or group. @param now by {@link Uptime} */
    synchronized void forgetFinished(long now) {
        if (refill.lacksGroup()) {
            refill.forgetQueues(null);
        }
        partitions.forgetFinished(now);
    }

    synchronized boolean knowsPartitions() {
        return !partitions.isEmpty();
    }

    /** Pauses have begun or ended. */
    public synchronized void reconsider() {
        partitions.reconsider();
    }

    /** Adds a partition that may have messages to claim now. */
    public synchronized void add(long partitionId) {
        partitions.add(partitions.get(partitionId));
    }

    /** Adds a partition that will have messages to claim after a while, unless it may have some now. */
    public synchronized void addLater(long partitionId, Duration delay) {
        partitions.addLater(partitions.get(partitionId), delay);
    }

    /**
     * A group has settled or released messages of partitions, so limits may allow others. Returns whether that concerns the pops that wait
     * here.
     *
     * @param own whether it is the group of this index
     */
    public synchronized boolean release(long queueId, List<Long> partitionIds, boolean own) {
        return reports.release(queueId, partitionIds, own);
    }

    /** Adds what a commit on this node has made ready. Returns whether that concerns the pops that wait here. */
    public synchronized boolean add(PartitionsReady event) {
        return reports.add(event);
    }

    /** Adds what a commit on another node has made ready. Returns whether that concerns the pops that wait here. */
    public synchronized boolean add(RemotePartitionsReady event) {
        return reports.add(event);
    }

    /**
     * Adds what a refill has read of a queue. What the index has learnt since the refill began is newer: so nothing that is ready is
     * removed, and no known time is put off.
     */
    synchronized void add(long queueId, Page page) {
        reports.add(queueId, page);
    }

    // -- what pops learn -------------------------------------------------------------------------------------

    /** Learns from an attempt to claim. @param settled whether the delivery settled the messages, so that there is no lease */
    public synchronized void learn(Delivery delivery, boolean settled) {
        ClaimDecision decision = delivery.decision();
        if (decision.isConflating() || decision.isFiltered()) {
            noteGroup(decision.isConflating(), decision.isFiltered());
        }
        reports.learn(delivery, settled);
    }

    /** Adds the partitions whose {@link BlockingLeases} have ended. The index is not locked while the database is asked. */
    void checkLeases(UnaryOperator<List<Long>> withoutLease) {
        reports.leases().check(blocking -> leasesEnded(withoutLease.apply(blocking)));
    }

    private synchronized void leasesEnded(List<Long> partitionIds) {
        partitionIds.forEach(reports::leaseEnded);
    }

    // -- workers ---------------------------------------------------------------------------------------------

    /** Takes one partition for a worker. Until it is released, no other pop or worker of this node looks at it. */
    public synchronized Optional<Long> hold() {
        Optional<Long> taken = take(1).stream().findFirst();
        taken.ifPresent(id -> {
            partitions.hold(partitions.get(id));
            held++;
        });
        return taken;
    }

    /** A worker is done with the partition. @param lookAgain when to look at it again without an event, null for never */
    public synchronized void release(long partitionId, Duration lookAgain) {
        partitions.release(partitions.get(partitionId), lookAgain);
        held--;
    }

    // -- waiting pops ----------------------------------------------------------------------------------------

    public synchronized void await(WaitingPop pop) {
        waiting.add(pop);
    }

    public synchronized void leave(WaitingPop pop) {
        waiting.remove(pop);
    }

    /**
     * The pops to serve now, the longest waiting first: one for each ready partition that no other woken pop is about to take. If the queue
     * is a new one, all are woken, so that their consumers can declare it again.
     */
    public synchronized List<WaitingPop> wake() {
        if (waiting.isEmpty()) {
            return List.of();
        }
        addDue();
        List<WaitingPop> all = new ArrayList<>();
        boolean wakesAll = refill.takeNewQueue();
        while ((wakesAll || woken < partitions.ready()) && !waiting.isEmpty()) {
            all.add(waiting.poll());
            woken++;
        }
        return all;
    }

    /** A woken pop looks for partitions now, or does not come. */
    public synchronized void arrive() {
        woken--;
    }

    /** Removes and returns all waiting pops. */
    public synchronized List<WaitingPop> dismiss() {
        List<WaitingPop> all = List.copyOf(waiting);
        waiting.clear();
        return all;
    }

    synchronized Optional<WaitingPop> firstWaiting() {
        return Optional.ofNullable(waiting.peek());
    }

    /** Whether a pop or a worker waits, or is on its way after it was woken. */
    public synchronized boolean hasWaiting() {
        return !waiting.isEmpty() || woken > 0;
    }

    /** How many clients wait; idle workers do not count. */
    public synchronized int waiting() {
        return (int) waiting.stream().filter(WaitingPop::isOfClient).count();
    }

    synchronized void touch() {
        usedAt = Uptime.now();
    }

    /** Whether nobody has used the index for so long. */
    synchronized boolean isIdle(long nanos) {
        return waiting.isEmpty() && held == 0 && Uptime.now() - usedAt >= nanos;
    }

    /** A pop's view of the index: the partitions that were ready when it began. So it ends, however fast others become ready. */
    public final class Selection {
        private int left = ready();
        private long replacements = replacements();
        private int ofAttempt;
        private CountDownLatch wideAttempt;

        /** The next partitions, at most so many; none if the pop has seen all. To be followed by {@link #endAttempt}. */
        public List<Long> next(int limit) {
            return next(limit, partitions::take);
        }

        /** The first partitions: as many as the pop probably needs. */
        public List<Long> first(PopRequest request) {
            return next(request.partitions(), limit -> partitions.take(limit, request));
        }

        private List<Long> next(int limit, IntFunction<List<Long>> take) {
            synchronized (ReadinessIndex.this) {
                left += (int) (replacements() - replacements);
                replacements = replacements();
                addDue();
                List<Long> taken = take.apply(Math.min(limit, left));
                left -= taken.size();
                ofAttempt += taken.size();
                if (ofAttempt > 1 && wideAttempt == null) {
                    wideAttempt = wide.begin();
                }
                return taken;
            }
        }

        /** The index has been told what became of the partitions that were taken so far. */
        public void endAttempt() {
            if (wideAttempt != null) {
                wide.end(wideAttempt);
            }
            wideAttempt = null;
            ofAttempt = 0;
        }

        /** Learns from an attempt. If it got nothing of what it chose, the pop may have what it left for that. */
        public void learn(ClaimDecision decision) {
            left += decision.denied().isEmpty() && decision.cuts().isEmpty() && decision.shared() == null ? 0 : decision.untouched().size();
            left += decision.unscanned() + (decision.sharesMore() ? 1 : 0);
        }
    }

    /** A selection includes the partitions that a limit lets pass in place of empty ones. */
    private synchronized long replacements() {
        return gates.replacements();
    }

    public Selection select() {
        return new Selection();
    }

    /** Whether a pop that has found nothing should look again: a partition is ready, or {@link WideAttempts}, which it awaits, have ended. */
    public boolean mayHaveMore() {
        Set<CountDownLatch> attempts;
        synchronized (this) {
            if (ready() > 0) {
                return true;
            }
            attempts = wide.open();
        }
        return !attempts.isEmpty() && WideAttempts.await(attempts);
    }
}
