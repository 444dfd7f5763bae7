package dev.lockstep.platform.wake;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * CDI event: a commit on this node may have made messages of these partitions claimable (a push, a released lease, a moved position).
 * Observers must ask the database before they rely on it. Fire it with {@link AfterCommit#fire}.
 *
 * @param group the only consumer group that is affected, null if all groups of the queue are
 */
public record PartitionsReady(UUID tenant, String queue, long queueId, String group, List<Long> partitionIds) {
    /** One event for each queue and group, with each partition once. */
    public static List<PartitionsReady> merged(Stream<PartitionsReady> events) {
        Map<PartitionsReady, Set<Long>> targets = new LinkedHashMap<>();
        events.forEach(one -> targets.computeIfAbsent(one.with(List.of()), any -> new LinkedHashSet<>()).addAll(one.partitionIds));
        return targets.entrySet().stream().map(target -> target.getKey().with(List.copyOf(target.getValue()))).toList();
    }

    private PartitionsReady with(List<Long> ids) {
        return new PartitionsReady(tenant, queue, queueId, group, ids);
    }
}
