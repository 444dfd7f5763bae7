package dev.lockstep.worker;

import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.LeaseRenewals;
import dev.lockstep.hold.LeaseRenewals.RenewedLease;
import dev.lockstep.internal.PrefetchPolicy;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** The messages that a handler has leased on this node: those that are running, and those that wait for a slot. */
@NullMarked
final class PrefetchBuffer {
    static final Duration MAX_WAIT = Duration.ofMillis(250);

    /** A message that needs a list of its own never becomes stale, because its next consumer would put it into a larger one again. */
    private record Waiting(HeldMessage message, long since, boolean isAlone) {
        boolean hasExpired() {
            return !isAlone && PrefetchPolicy.hasExpired(System.nanoTime() - since, message.message().ttlMillis());
        }

        boolean mayJoinOthers() {
            return !isAlone && !message.isRedelivered();
        }
    }

    /** The messages for one call, maybe none, and those that have expired while they waited. The caller must release the latter. */
    record Taken(List<HeldMessage> messages, List<HeldMessage> expired) {
    }

    /** A lease is renewed while it has messages. They are keyed by offset. */
    private record Leased(RenewedLease lease, Map<Long, HeldMessage> messages) {
    }

    private final LeaseRenewals renewals;
    private final Map<UUID, Leased> leases = new HashMap<>();
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final PrefetchPolicy policy = new PrefetchPolicy(MAX_WAIT, System::nanoTime);

    PrefetchBuffer(LeaseRenewals renewals) {
        this.renewals = renewals;
    }

    /** Adds the messages of a new lease, for any slot. */
    synchronized void add(List<HeldMessage> leased) {
        addRunning(leased);
        long now = policy.now();
        leased.forEach(held -> waiting.add(new Waiting(held, now, false)));
    }

    /** Adds the messages of a new lease that a slot has taken already. */
    synchronized void addRunning(List<HeldMessage> leased) {
        for (HeldMessage held : leased) {
            leases.computeIfAbsent(held.token(), _ -> new Leased(renewals.begin(Objects.requireNonNull(held.lease())), new TreeMap<>()))
                .messages().put(held.message().offset(), held);
        }
    }

    /** Puts the messages of a list that was rolled back at the front, each for a list of its own. */
    synchronized void repeatAlone(List<HeldMessage> undone) {
        for (int i = undone.size() - 1; i >= 0; i--) {
            waiting.addFirst(new Waiting(undone.get(i), 0, true));
        }
    }

    /** The number of waiting messages. */
    synchronized int size() {
        return waiting.size();
    }

    synchronized boolean isLow(int slots) {
        return policy.isLow(waiting.size(), slots);
    }

    /** How many messages to lease: enough to fill the idle slots, and those to prefetch. */
    synchronized int wanted(HandlerPlan plan) {
        int running = leases.values().stream().mapToInt(leased -> leased.messages().size()).sum() - waiting.size();
        int capacity = Math.min(plan.concurrency() * plan.batch(), PrefetchPolicy.MAX_MESSAGES);
        return Math.max(1, Math.max(0, capacity - running) + policy.prefetchCount(waiting.size(), plan.concurrency()));
    }

    /** Takes at most so many messages. They count as running until they are {@link #done} or forgotten. */
    synchronized Taken take(int most) {
        Taken taken = new Taken(new ArrayList<>(), new ArrayList<>());
        boolean hasRoom = true;
        while (hasRoom && !waiting.isEmpty() && (taken.messages().isEmpty() || waiting.getFirst().mayJoinOthers())) {
            Waiting next = waiting.removeFirst();
            if (next.hasExpired()) {
                taken.expired().add(next.message());
            } else {
                taken.messages().add(next.message());
                hasRoom = next.mayJoinOthers() && taken.messages().size() < most;
            }
        }
        return taken;
    }

    synchronized void done(List<HeldMessage> taken) {
        forget(taken);
        policy.recordCompleted(taken.size());
    }

    synchronized void recordDuration(Duration ofMessage) {
        policy.recordDuration(ofMessage.toNanos());
    }

    void recordJob(long took) {
        policy.recordJob(took);
    }

    synchronized void recordRun(int handled, int leased, long took) {
        policy.recordRun(handled, leased, took);
    }

    /** How many messages of an ordered partition a slot should lease. */
    synchronized int runLength(boolean evenOfLongJobs) {
        return evenOfLongJobs || policy.areJobsShort() ? policy.runLength() : 1;
    }

    /** How many messages a slot should lease for itself. */
    synchronized int batchSize() {
        return policy.messagesPerTimeSlice();
    }

    synchronized boolean hasStale() {
        return waiting.stream().anyMatch(this::isStale);
    }

    private boolean isStale(Waiting one) {
        return !one.isAlone() && policy.isStale(one.since());
    }

    /** Removes the messages that have waited too long, always whole leases. The caller must release them. */
    synchronized List<HeldMessage> removeStale() {
        Set<UUID> stale = waiting.stream().filter(this::isStale).map(one -> one.message().token()).collect(Collectors.toSet());
        return remove(one -> !one.isAlone() && stale.contains(one.message().token()));
    }

    /** Removes all waiting messages. The caller must release them. */
    synchronized List<HeldMessage> removeAll() {
        return remove(one -> true);
    }

    private List<HeldMessage> remove(Predicate<Waiting> which) {
        List<HeldMessage> removed = waiting.stream().filter(which).map(Waiting::message).toList();
        waiting.removeIf(which);
        return removed;
    }

    /** Whether another consumer may have a message that only its lease held. */
    synchronized boolean isLost(HeldMessage held) {
        Leased leased = leases.get(held.token());
        long offset = held.message().offset();
        return held instanceof HeldMessage.Leased
            && (leased == null || !leased.messages().containsKey(offset) || leased.lease().hasLost(offset));
    }

    /** Asks the database which of these messages have lost their lease. */
    List<HeldMessage> findLost(List<HeldMessage> messages) {
        renewals.renew(leasesOf(messages));
        return messages.stream().filter(this::isLost).toList();
    }

    private synchronized List<RenewedLease> leasesOf(List<HeldMessage> messages) {
        return messages.stream().flatMap(held -> Stream.ofNullable(leases.get(held.token()))).map(Leased::lease).distinct().toList();
    }

    /** Stops renewing the lease for these messages, and releases their memory. From now on they count as lost. */
    synchronized void forget(List<HeldMessage> messages) {
        for (HeldMessage held : messages) {
            held.releaseMemory();
            Leased leased = leases.get(held.token());
            if (leased != null && leased.messages().remove(held.message().offset()) != null && leased.messages().isEmpty()) {
                leases.remove(held.token());
                renewals.end(leased.lease());
            }
        }
    }
}
