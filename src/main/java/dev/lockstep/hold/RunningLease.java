package dev.lockstep.hold;

import dev.lockstep.cursor.LeaseId;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * A lease of a worker on this node.
 *
 * @param seconds the length of each renewal
 */
@NullMarked
public record RunningLease(UUID token, long partitionId, String group, long seconds) {
    boolean isOfOpenMessages() {
        return LeaseId.isOfOpenMessages(token.toString());
    }
}
