package dev.lockstep.ready;

import dev.lockstep.limit.Allowance;
import dev.lockstep.limit.Limits;
import dev.lockstep.limit.Uptime;
import dev.lockstep.ready.RoundRobin.Partition;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Holds back ready partitions for which a limit of their queue allows nothing more, so that pops do not ask the database in vain. Like
 * everything in the {@link ReadinessIndex}, which guards it, this is a hint: it lets a partition pass when messages were released, and looks
 * again after a second at the latest. A partition that yields nothing gives its place back, so a wrong hint costs one look at the database.
 */
final class LimitGates {
    /** A {@link Limits.Key} for all groups. */
    private record GateKey(long queueId, String field, String limitKey) {
        static GateKey of(Limits.Key key) {
            return new GateKey(key.queueId(), key.field(), key.first());
        }

        static GateKey ofQueue(long queueId) {
            return new GateKey(queueId, null, "");
        }
    }

    /** After several misses in a row, a gate lets more and more partitions pass at once, up to about this many. */
    private static final int MAX_AT_ONCE = 32;

    private static final class Gate {
        private final GateKey key;
        private final boolean shared;
        private final TreeSet<Partition> held = new TreeSet<>(RoundRobin.BY_TURN);
        /** How many partitions may pass. */
        private long places;
        private Partition lookedAt;
        private long opensAt;
        /** How many partitions have yielded nothing since the database last reported on the limit. */
        private long misses;
        /** Whether the gate has asked for the limit to be read again, and the database has not reported on the limit since. */
        private boolean isInDoubt;

        Gate(GateKey key, boolean shared) {
            this.key = key;
            this.shared = shared;
        }

        /** Returns those that are held and may pass now. */
        List<Partition> open(long more) {
            places += more;
            return held.stream().filter(partition -> !partition.limitKeyIsOld).limit(more).toList();
        }

        /** Returns one of those that are held. They take turns, because the first may not be one that can pass. */
        List<Partition> lookAgain() {
            places++;
            isInDoubt = true;
            Partition next = lookedAt == null ? null : held.higher(lookedAt);
            lookedAt = next == null ? held.first() : next;
            return List.of(lookedAt);
        }
    }

    private static final Comparator<Gate> BY_TIME = Comparator.<Gate>comparingLong(gate -> gate.opensAt)
        .thenComparingLong(gate -> gate.key.queueId()).thenComparing(gate -> gate.key.limitKey());

    private final Map<GateKey, Gate> gates = new HashMap<>();
    private final TreeSet<Gate> byTime = new TreeSet<>(BY_TIME);
    private long ownReleasedAt;
    private long releasedAt;
    private long replacements;

    boolean isEmpty() {
        return gates.isEmpty();
    }

    private Gate of(long queueId, Partition partition) {
        if (gates.isEmpty()) {
            return null;
        }
        Gate ofQueue = gates.get(GateKey.ofQueue(queueId));
        return ofQueue != null || partition == null || partition.limitKey == null ? ofQueue : gates.get(GateKey.of(partition.limitKey));
    }

    /** The gate that the partition's next messages have to pass, as far as this node knows. */
    private Gate before(Partition partition) {
        return partition.limitKeyIsOld ? null : of(partition.queueId, partition);
    }

    /** Whether a limit allows nothing more of the partition, as far as this node knows. */
    boolean isClosed(Partition partition) {
        Gate gate = before(partition);
        return gate != null && gate.places == 0;
    }

    /** A pop takes the partition, which is not held. */
    void pass(Partition partition) {
        Gate gate = before(partition);
        if (gate != null) {
            gate.places--;
        }
    }

    void hold(Partition partition) {
        partition.heldBy = before(partition).held;
        partition.heldBy.add(partition);
    }

    void letGo(Partition partition) {
        partition.heldBy.remove(partition);
        partition.heldBy = null;
    }

    /**
     * Frees the place of a partition that a pop has checked, and returns the partitions that may pass instead. Does nothing if the pop has
     * read the gate's limit.
     */
    List<Partition> giveBack(Partition partition, Collection<Allowance> read) {
        Gate gate = before(partition);
        if (gate == null || read.stream().anyMatch(allowance -> gate.key.equals(GateKey.of(allowance.key())))) {
            return List.of();
        }
        List<Partition> next = gate.open(++gate.misses > 2 && gate.places < MAX_AT_ONCE ? 2 : 1);
        replacements += next.size();
        return next;
    }

    /** How many partitions {@link #giveBack} has let pass so far. */
    long replacements() {
        return replacements;
    }

    /** Learns from a claim. Returns partitions that may pass. @param settled whether the delivery settled the messages */
    List<Partition> learn(Allowance allowance, boolean settled) {
        GateKey key = GateKey.of(allowance.key());
        long left = allowance.left(settled);
        Gate gate = gates.get(key);
        if (gate != null) {
            gate.misses = 0;
            gate.isInDoubt = false;
        }
        if (left > 0) {
            return gate == null ? List.of() : letPass(gate, left);
        }
        if (gate == null) {
            gate = new Gate(key, allowance.key().group().isEmpty());
            gates.put(key, gate);
        }
        gate.places = 0;
        postpone(gate, Uptime.now() + allowance.opensIn().toNanos());
        boolean releasedSince = (gate.shared ? releasedAt : ownReleasedAt) >= allowance.askedAt();
        return releasedSince ? gate.open(1) : List.of();
    }

    /**
     * Learns what the partition's next messages count for. Returns partitions that may pass, because the options of the queue have changed.
     *
     * @param limitKey null if the queue has no limits
     */
    List<Partition> learn(Partition partition, Limits.Key limitKey) {
        Gate gate = of(partition.queueId, partition);
        partition.limitKey = limitKey;
        partition.limitKeyIsOld = false;
        GateKey key = limitKey == null ? null : GateKey.of(limitKey);
        boolean isAsBefore = gate == null || gate.key.equals(key) || key != null && key.field() != null && key.field().equals(gate.key.field());
        return isAsBefore ? List.of() : letPass(gate, Long.MAX_VALUE);
    }

    private List<Partition> letPass(Gate gate, long places) {
        if (gate.held.size() <= places) {
            gates.remove(gate.key);
            byTime.remove(gate);
            return List.copyOf(gate.held);
        }
        gate.places = 0;
        return gate.open(places);
    }

    private void postpone(Gate gate, long opensAt) {
        byTime.remove(gate);
        gate.opensAt = opensAt;
        byTime.add(gate);
    }

    /** A group has released or settled messages. @param own whether it is the group of this index */
    void noteRelease(boolean own) {
        releasedAt = Uptime.now();
        ownReleasedAt = own ? releasedAt : ownReleasedAt;
    }

    /**
     * A group has released or settled messages of a partition. Returns partitions that may pass.
     *
     * @param partition null if the index does not know it
     * @param own whether it is the group of this index
     */
    List<Partition> release(long queueId, Partition partition, boolean own) {
        Gate gate = of(queueId, partition);
        if (gate == null && gates.size() == 1 && (partition == null || partition.limitKey == null)) {
            // a pop that waits on one partition does not know the others that count for the same
            gate = gates.values().stream().filter(only -> only.key.queueId() == queueId).findFirst().orElse(null);
        }
        boolean needsNoPlace = own && partition != null && goOn(partition);
        List<Partition> mayPass = gate != null && (own || gate.shared) ? gate.open(1) : List.of();
        return needsNoPlace ? Stream.concat(mayPass.stream(), Stream.of(partition)).toList() : mayPass;
    }

    /** The group goes on in the partition, to messages that may count for another value of a field. Returns whether it may pass now. */
    boolean goOn(Partition partition) {
        Gate gate = of(partition.queueId, partition);
        if (gate != null && gate.lookedAt == partition) {
            // it could pass, so those that have waited longest are next
            gate.lookedAt = null;
        }
        partition.limitKeyIsOld = partition.limitKey != null && partition.limitKey.field() != null;
        return partition.limitKeyIsOld && partition.heldBy != null;
    }

    /** Removes all gates, and returns what they held back. */
    List<Partition> clear() {
        List<Partition> held = gates.values().stream().flatMap(gate -> gate.held.stream()).toList();
        gates.clear();
        byTime.clear();
        return held;
    }

    /** Returns partitions that it is time to look at again. */
    List<Partition> due(long now) {
        while (!byTime.isEmpty() && byTime.first().opensAt <= now) {
            Gate gate = byTime.first();
            if (gate.held.isEmpty()) {
                gates.remove(gate.key);
                byTime.remove(gate);
            } else if (gate.isInDoubt) {
                // the pop has failed, or its partition is gone
                return letPass(gate, Long.MAX_VALUE);
            } else {
                postpone(gate, now + Allowance.LOOK_AGAIN.toNanos());
                return gate.lookAgain();
            }
        }
        return List.of();
    }
}
