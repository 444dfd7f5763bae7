package dev.lockstep.timer;

import java.time.Instant;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * What a call knows of its timers, once they are locked.
 *
 * @param now the database's clock, from which delays count
 * @param stored those that exist
 * @param encryptingQueues the queues of scheduled timers that encrypt what they store
 */
@NullMarked
public record TimerState(Instant now, Map<TimerKey, Stored> stored, Set<String> encryptingQueues) {
    record Stored(UUID messageId, String transactionId, Instant createdAt) {
    }
}
