package dev.lockstep.platform.wake;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Collects the events of a change that may concern any number of partitions. It names the first ones, and says that there are others. */
@NullMarked
public final class ReadyPartitions {
    /** The most partitions that the events name. */
    public static final int MAX_NAMED = 10_000;
    /** In place of a partition's id: the whole queue must be read again. Older nodes look for such a partition, and find none. */
    public static final long OTHERS = -1;

    private record Readers(long queueId, String queue, @Nullable String group) {
    }

    private final UUID tenant;
    private final Map<Readers, List<Long>> partitions = new LinkedHashMap<>();
    private int named;

    public ReadyPartitions(UUID tenant) {
        this.tenant = tenant;
    }

    /** Adds a partition for a group, or for all groups if that is null. */
    public void add(long queueId, String queue, @Nullable String group, long partitionId) {
        List<Long> ids = partitions.computeIfAbsent(new Readers(queueId, queue, group), _ -> new ArrayList<>());
        if (named < MAX_NAMED) {
            named++;
            ids.add(partitionId);
        } else if (ids.isEmpty() || ids.getLast() != OTHERS) {
            ids.add(OTHERS);
        }
    }

    /** One event for each queue and group. */
    public List<PartitionsReady> events() {
        List<PartitionsReady> events = new ArrayList<>();
        partitions.forEach((of, ids) -> events.add(new PartitionsReady(tenant, of.queue(), of.queueId(), of.group(), List.copyOf(ids))));
        return events;
    }
}
