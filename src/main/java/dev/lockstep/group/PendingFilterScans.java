package dev.lockstep.group;

import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Where this node has reason to think that messages lack the verdict of a filter. */
@NullMarked
final class PendingFilterScans {
    /** So often all filtered queues are suspected, for what no event tells, such as the last pushes of a node that died. */
    static final Duration SWEEP = Duration.ofMinutes(1);

    /** Whole queues, and single partitions. */
    record Places(Set<Long> queueIds, Set<Long> partitionIds) {
    }

    private final Set<Long> queueIds = new HashSet<>();
    private final Set<Long> partitionIds = new HashSet<>();
    private volatile Map<Long, String> watched = Map.of();
    private long sweptAt;

    /** Messages or positions have changed. */
    void add(long queueId, Collection<Long> partitions) {
        if (watched.containsKey(queueId)) {
            add(new Places(Set.of(), Set.copyOf(partitions)));
        }
    }

    synchronized void add(Places places) {
        queueIds.addAll(places.queueIds());
        partitionIds.addAll(places.partitionIds());
    }

    /**
     * Returns where to look now, and forgets it.
     *
     * @param filtered for each queue with filtered groups, a text that changes when one of them does
     */
    synchronized Places take(Map<Long, String> filtered, long nanos, boolean maySweep) {
        boolean sweeps = watched.isEmpty() || (maySweep && nanos - sweptAt >= SWEEP.toNanos());
        filtered.forEach((queueId, groups) -> {
            if (sweeps || !groups.equals(watched.get(queueId))) {
                queueIds.add(queueId);
            }
        });
        sweptAt = sweeps ? nanos : sweptAt;
        watched = filtered;
        Places places = new Places(Set.copyOf(queueIds), Set.copyOf(partitionIds));
        queueIds.clear();
        partitionIds.clear();
        return places;
    }
}
