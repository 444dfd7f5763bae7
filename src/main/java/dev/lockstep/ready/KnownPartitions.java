package dev.lockstep.ready;

import dev.lockstep.claim.ClaimDecision;
import dev.lockstep.claim.PopRequest;
import dev.lockstep.limit.Uptime;
import dev.lockstep.ready.RoundRobin.Partition;
import dev.lockstep.ready.RoundRobin.State;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * The partitions of a {@link ReadinessIndex}, which guards them, and the order in which they are served.
 *
 * <p>Partitions take turns: of those that are ready, the one that was served longest ago is next, after those of queues with a higher
 * priority. A new partition does not overtake those that were served before it appeared. Otherwise these would wait for ever while clients
 * create partitions faster than messages are handled.
 */
final class KnownPartitions {
    /** When a partition was served of which no event has reported anything: it has waited long enough. */
    static final long NEVER = Long.MIN_VALUE;
    /** A partition that is delayed for longer is looked at once a day. */
    private static final Duration MAX_DELAY = Duration.ofDays(1);

    /** Longer than a pop looks at a partition, which is idle meanwhile. */
    private static final Duration KEEP_IDLE = Duration.ofMinutes(1);
    private static final Duration MAX_REST = Duration.ofMinutes(1);
    private static final Set<State> READY_OR_HELD_BACK = EnumSet.of(State.READY, State.PAUSED, State.LIMITED);

    /** Which partitions are paused for a group, as this node knows it. */
    @FunctionalInterface
    interface Paused {
        boolean test(long queueId, long partitionId, String group);
    }
    private static final Comparator<Partition> BY_DUE_TIME = Comparator.<Partition>comparingLong(partition -> partition.dueAt)
        .thenComparingLong(partition -> partition.id);

    private final String group;
    private final Paused paused;
    private final int max;
    private final Refill refill;
    private final LimitGates gates;
    private final Map<Long, Partition> all = new HashMap<>();
    private final TreeSet<Partition> ready = new TreeSet<>(RoundRobin.BY_TURN);
    private final TreeSet<Partition> later = new TreeSet<>(BY_DUE_TIME);
    private boolean hasDroppedPaused;

    /** @param max if there are more, some are dropped, and the refill brings them again */
    KnownPartitions(String group, Paused paused, int max, Refill refill, LimitGates gates) {
        this.group = group;
        this.paused = paused;
        this.max = max;
        this.refill = refill;
        this.gates = gates;
    }

    /** Null if the index does not know it. */
    Partition find(long id) {
        return all.get(id);
    }

    Partition get(long id) {
        return get(id, refill.isFirstPass() ? NEVER : Uptime.now());
    }

    /** @param servedAt what counts as the last delivery if the partition is not known yet */
    Partition get(long id, long servedAt) {
        Partition known = all.get(id);
        if (known == null) {
            makeRoom();
            known = new Partition(id, servedAt);
            all.put(id, known);
        }
        return known;
    }

    /**
     * Forgets a quarter of the partitions when there are too many, so that the cost is spread over many calls: idle and paused ones first,
     * then those that will be ready last, then those that were served last. Those that a limit holds back count as ready.
     */
    private void makeRoom() {
        if (all.size() < max) {
            return;
        }
        hasDroppedPaused |= all.values().stream().anyMatch(partition -> partition.state == State.PAUSED);
        all.values().removeIf(partition -> partition.state == State.IDLE || partition.state == State.PAUSED);
        int most = max - max / 4;
        while (all.size() > most && !later.isEmpty()) {
            all.remove(later.pollLast().id);
        }
        gates.clear().forEach(this::add);
        while (all.size() > most && !ready.isEmpty()) {
            all.remove(ready.pollLast().id);
            refill.repeat();
        }
    }

    /** Forgets the partitions that have been idle for a while, and those of queues that the refill no longer knows. */
    void forgetFinished(long now) {
        for (Partition partition : all.values().stream().filter(one -> isFinished(one, now)).toList()) {
            move(partition, State.IDLE);
            all.remove(partition.id);
        }
    }

    private boolean isFinished(Partition partition, long now) {
        if (partition.state == State.HELD || partition.state == State.HELD_AND_READY || now - partition.movedAt < KEEP_IDLE.toNanos()) {
            return false;
        }
        // a queue has one shared partition at most, and its pops would take turns until they had learnt that again
        return partition.state == State.IDLE && !partition.shared || partition.queueId != 0 && refill.priority(partition.queueId) == null;
    }

    boolean isEmpty() {
        return all.isEmpty();
    }

    int ready() {
        return ready.size();
    }

    boolean isPaused(Partition partition) {
        return paused.test(partition.queueId, partition.id, group);
    }

    /** Takes out the partitions whose turn it is, at most so many. */
    List<Long> take(int limit) {
        return take(limit, Long.MAX_VALUE, 0);
    }

    /** The same, but no more once their backlogs would fill the pop. */
    List<Long> take(int limit, PopRequest request) {
        return take(limit, request.batch(), shareOf(request));
    }

    /** Whether the backlogs of these partitions would fill the pop. */
    boolean fill(List<Long> ids, PopRequest request) {
        return ids.stream().map(all::get).filter(Objects::nonNull).mapToLong(partition -> Math.min(partition.backlog, shareOf(request)))
            .sum() >= request.batch();
    }

    private static long shareOf(PopRequest request) {
        return request.perPartition() > 0 ? request.perPartition() : request.batch();
    }

    private List<Long> take(int limit, long wanted, long share) {
        List<Long> taken = new ArrayList<>();
        long expected = 0;
        while (taken.size() < limit && expected < wanted && !ready.isEmpty()) {
            Partition next = ready.first();
            if (gates.isClosed(next)) {
                move(next, State.LIMITED);
            } else {
                gates.pass(next);
                move(next, State.IDLE);
                taken.add(next.id);
                expected += Math.min(next.backlog, share);
            }
        }
        for (Long id : taken) {
            Partition partition = all.get(id);
            if (partition != null && partition.shared) {
                serve(partition, Uptime.now());
                move(partition, State.READY);
            }
        }
        return taken;
    }

    /** The next ones, without taking them. */
    List<Long> peek(int limit) {
        return ready.stream().limit(limit).map(partition -> partition.id).toList();
    }

    /** Takes out a shared partition that a pop has looked at, unless it was reported since the pop asked the database. */
    void takeShared(Partition partition, long askedAt) {
        if ((partition.state == State.READY || partition.state == State.LIMITED) && partition.reportedAt < askedAt) {
            move(partition, State.IDLE);
        }
    }

    /** Adds those whose time has come. */
    void addDue(long now) {
        while (!later.isEmpty() && later.first().dueAt <= now) {
            move(later.first(), State.READY);
        }
        for (List<Partition> due = gates.due(now); !due.isEmpty(); due = gates.due(now)) {
            due.forEach(this::add);
        }
    }

    /** Adds a partition that may have messages to claim now. */
    void add(Partition partition) {
        partition.reportedAt = Uptime.now();
        partition.restsUntil = NEVER;
        switch (partition.state) {
            case IDLE, LATER, LIMITED -> move(partition, State.READY);
            case HELD -> partition.state = State.HELD_AND_READY;
            case READY, HELD_AND_READY, PAUSED -> { }
        }
    }

    /** Adds a partition that will have messages to claim after a while, unless it may have some now. */
    void addLater(Partition partition, Duration delay) {
        if (partition.state == State.IDLE || partition.state == State.LATER) {
            postpone(partition, delay);
        }
    }

    /** The same, unless an earlier time is known. */
    void addAtLatest(Partition partition, Duration delay) {
        boolean isEarlier = partition.state == State.LATER && Uptime.now() + delay.toNanos() < partition.dueAt;
        if (partition.state == State.IDLE || isEarlier) {
            postpone(partition, delay);
        }
    }

    /** This node cannot decrypt the next message. The partition has had its turn, and rests the longer, the longer that has been so. */
    void rest(Partition partition) {
        long now = Uptime.now();
        partition.unreadableSince = partition.unreadableSince == NEVER ? now : partition.unreadableSince;
        partition.restsUntil = now + Math.min(now - partition.unreadableSince + ClaimDecision.UNREADABLE.toNanos(), MAX_REST.toNanos());
        serve(partition, now);
    }

    private void postpone(Partition partition, Duration asked) {
        Duration rest = partition.restsUntil == NEVER ? asked : Duration.ofNanos(partition.restsUntil - Uptime.now());
        Duration delay = rest.compareTo(asked) > 0 ? rest : asked;
        if (delay.isNegative() || delay.isZero()) {
            move(partition, State.READY);
        } else {
            move(partition, State.IDLE);
            partition.dueAt = Uptime.now() + (delay.compareTo(MAX_DELAY) < 0 ? delay : MAX_DELAY).toNanos();
            move(partition, State.LATER);
        }
    }

    /** Pauses have begun or ended. */
    void reconsider() {
        if (hasDroppedPaused) {
            hasDroppedPaused = false;
            refill.repeat();
        }
        all.values().stream().filter(partition -> READY_OR_HELD_BACK.contains(partition.state)).toList()
            .forEach(partition -> move(partition, State.READY));
    }

    void prioritize(Partition partition, long priority) {
        if (partition.priority != priority) {
            State state = partition.state;
            move(partition, State.IDLE);
            partition.priority = priority;
            move(partition, state);
        }
    }

    /** The partition was served at this time. */
    void serve(Partition partition, long at) {
        State state = partition.state;
        move(partition, State.IDLE);
        partition.servedAt = at;
        partition.served = true;
        move(partition, state);
    }

    /** A worker has the partition, which was taken, until it is released. */
    void hold(Partition partition) {
        serve(partition, Uptime.now());
        move(partition, State.HELD);
    }

    /** A worker is done with the partition. @param lookAgain when to look at it again without an event, null for never */
    void release(Partition partition, Duration lookAgain) {
        boolean isReady = partition.state == State.HELD_AND_READY;
        partition.state = State.IDLE;
        if (isReady) {
            move(partition, State.READY);
        } else if (lookAgain != null) {
            postpone(partition, lookAgain);
        }
    }

    private void move(Partition partition, State wanted) {
        State state = wanted == State.READY || wanted == State.LIMITED ? stateOfReady(partition) : wanted;
        switch (partition.state) {
            case READY -> ready.remove(partition);
            case LATER -> later.remove(partition);
            case LIMITED -> gates.letGo(partition);
            case IDLE, HELD, HELD_AND_READY, PAUSED -> { }
        }
        partition.state = state;
        partition.movedAt = Uptime.now();
        switch (state) {
            case READY -> ready.add(partition);
            case LATER -> later.add(partition);
            case LIMITED -> gates.hold(partition);
            case IDLE, HELD, HELD_AND_READY, PAUSED -> { }
        }
    }

    private State stateOfReady(Partition partition) {
        if (isPaused(partition)) {
            return State.PAUSED;
        }
        return gates.isClosed(partition) ? State.LIMITED : State.READY;
    }
}
