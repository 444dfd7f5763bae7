package dev.lockstep.push;

import dev.lockstep.message.NewMessage;
import dev.lockstep.message.PartitionName;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The partitions to which this server has pushed lately, which therefore probably exist. If one was deleted, the batch does not find it and
 * the push gets its own transaction.
 */
@ApplicationScoped
public class KnownPartitions {
    private static final int LIMIT = 100_000;

    private record Known(UUID tenant, PartitionName partition) {
    }

    private final Set<Known> known = ConcurrentHashMap.newKeySet();
    private final int limit;

    public KnownPartitions() {
        this(LIMIT);
    }

    /** @param limit how many partitions to remember; one more clears the set */
    KnownPartitions(int limit) {
        this.limit = limit;
    }

    /** Whether it knows the partitions of all these messages. */
    public boolean holdsAllOf(UUID tenant, List<NewMessage> messages) {
        return messages.stream().allMatch(message -> known.contains(new Known(tenant, message.target())));
    }

    /** Remembers the partitions of stored messages. */
    public void add(UUID tenant, List<NewMessage> messages) {
        for (NewMessage message : messages) {
            if (known.add(new Known(tenant, message.target())) && known.size() > limit) {
                known.clear();
            }
        }
    }
}
