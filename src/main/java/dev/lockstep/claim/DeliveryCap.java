package dev.lockstep.claim;

import dev.lockstep.cursor.CursorState.Lease;
import dev.lockstep.cursor.LeaseId;
import java.time.Instant;

/**
 * For a queue with {@code maxDeliveries}: what a group's cursor knows of deliveries that ended in neither an ack nor a failure, because the
 * lease expired: the consumer may have crashed.
 *
 * <p>If the consumer had several messages, nobody can tell which one it worked on. So none of them counts, and from then on they are
 * delivered one at a time. Only the expired lease of a single message counts against it.
 *
 * @param offset the last message of the last lease that expired, -1 without one
 * @param expired how often the lease of this message alone has expired
 * @param nextSince when the group's next message became the next one, or was pushed if that was later
 */
public record DeliveryCap(long offset, int expired, Instant nextSince) {
    /** What is known now that this lease has expired. @param first the first message that is delivered next */
    DeliveryCap after(Lease lease, long first) {
        int before = lease.end() == offset ? expired : 0;
        boolean wasAlone = first == lease.end() && !LeaseId.hasSeveralPartitions(lease.token());
        return new DeliveryCap(lease.end(), wasAlone ? before + 1 : before, nextSince);
    }

    /** Whether this message has to be delivered alone. */
    boolean isolates(long message) {
        return message <= offset;
    }

    /**
     * Whether a consumer may have crashed with the next message before. Its next delivery must be visible after another crash.
     *
     * @param lease the expired lease of the cursor, null without one
     * @param claimingSince since when this node has claimed messages
     */
    boolean isSuspect(long next, Lease lease, Instant claimingSince) {
        return lease != null || isolates(next) || nextSince.isBefore(claimingSince);
    }
}
