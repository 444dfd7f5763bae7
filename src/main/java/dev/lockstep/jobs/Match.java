package dev.lockstep.jobs;

import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * A message that a filter has matched.
 *
 * @param transactionId for a replay, that of its original
 */
@NullMarked
record Match(long partitionId, String transactionId, UUID messageId) {
}
