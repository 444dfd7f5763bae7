package dev.lockstep.group;

import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * A partition as a group with a filter reads it.
 *
 * @param filter the current one, in its stored form
 */
@NullMarked
public record FilteredPartition(UUID tenant, long queueId, String queue, long partitionId, String partition, String group, String filter) {
}
