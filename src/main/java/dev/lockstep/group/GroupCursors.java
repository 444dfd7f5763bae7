package dev.lockstep.group;

import java.time.Instant;
import java.util.List;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What a seek and the deletion of a group need of the package that writes cursors. */
@NullMarked
public interface GroupCursors {
    /** A partition with the names that events need. */
    record QueuePartition(long queueId, String queue, long partitionId) {
    }

    /** @param partitionIds empty if there is no such queue or partition */
    record SeekCursors(long queueId, List<Long> partitionIds) {
    }

    /**
     * Moves the group's cursors on a queue, ends their leases and retries, and creates missing ones.
     *
     * @param partition null for all partitions
     * @param from they stand before the first message created at or after it; null for the end
     */
    SeekCursors seek(UUID tenant, String group, String queue, @Nullable String partition, @Nullable Instant from);

    /**
     * Deletes the group's cursors and returns where they were.
     *
     * @param queue null for all queues of the tenant
     */
    List<QueuePartition> deleteCursors(UUID tenant, String group, @Nullable String queue);
}
