package dev.lockstep.group;

import java.time.Instant;
import java.util.UUID;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What a seek and the deletion of a group need of the package that writes cursors. */
@NullMarked
public interface GroupCursors {
    /** A partition with the names that events need. */
    record QueuePartition(long queueId, String queue, long partitionId) {
    }

    /**
     * What a seek does.
     *
     * @param partitions how many there are; 0 if there is no such queue or partition
     * @param skipped unsettled messages that the group no longer gets
     */
    record Reach(int partitions, long skipped) {
    }

    /**
     * Moves the group's cursors on a queue, ends their leases and retries, and creates missing ones.
     *
     * @param partition null for all partitions
     * @param from they stand before the first message created at or after it; null for the end
     * @param onlyForward whether what the group has settled from there on stays settled
     * @param ready is told of each partition where the group may get messages now
     */
    Reach seek(UUID tenant, String group, String queue, @Nullable String partition, @Nullable Instant from, boolean onlyForward,
               Consumer<QueuePartition> ready);

    /** What a {@link #seek} would do now. Nothing is locked. */
    Reach preview(UUID tenant, String group, String queue, @Nullable String partition, Instant from);

    /**
     * Deletes the group's cursors and returns their number.
     *
     * @param queue null for all queues of the tenant
     * @param deleted is told where each cursor was
     */
    int deleteCursors(UUID tenant, String group, @Nullable String queue, Consumer<QueuePartition> deleted);
}
