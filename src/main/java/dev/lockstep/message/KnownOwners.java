package dev.lockstep.message;

import dev.lockstep.message.PartitionQueueRepository.Owner;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/** Remembers the queues of partitions, until a restore or a failover may have given their ids to others. */
@NullMarked
final class KnownOwners {
    private static final int MAX_KNOWN = 100_000;

    private volatile Map<Long, Owner> known = new ConcurrentHashMap<>();
    private volatile String history = "";

    /**
     * The owners of those of the partitions that exist.
     *
     * @param isTrusted whether one that is remembered may be used
     * @param query asks the database for the others
     */
    Map<Long, Owner> find(List<Long> partitionIds, Predicate<Owner> isTrusted, Function<List<Long>, List<Owner>> query) {
        // taken before the query, so that an answer of the former database is forgotten with the rest
        Map<Long, Owner> memory = known;
        Map<Long, Owner> owners = new HashMap<>();
        for (Long id : partitionIds) {
            Owner owner = memory.get(id);
            if (owner != null && isTrusted.test(owner)) {
                owners.put(id, owner);
            }
        }
        List<Long> missing = partitionIds.stream().filter(id -> !owners.containsKey(id)).toList();
        if (!missing.isEmpty()) {
            for (Owner owner : query.apply(missing)) {
                if (memory.size() >= MAX_KNOWN) {
                    memory.clear();
                }
                memory.put(owner.partitionId(), owner);
                owners.put(owner.partitionId(), owner);
            }
        }
        return owners;
    }

    /** Forgets all if the {@linkplain PartitionQueueRepository#history history} of the database has changed. */
    void noteHistory(String now) {
        if (!now.equals(history)) {
            history = now;
            known = new ConcurrentHashMap<>();
        }
    }
}
