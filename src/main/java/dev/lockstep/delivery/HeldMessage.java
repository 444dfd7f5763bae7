package dev.lockstep.delivery;

import dev.lockstep.delivery.WorkQueue.LeasedBatch;
import dev.lockstep.step.Ack;
import java.util.UUID;

/**
 * A message that a worker has: held by its open transaction, or under a lease.
 *
 * @param token of the lease, which the settlement checks
 * @param session the settings of the database session at the claim; null outside a handler's transaction
 * @param lease null if nothing but the transaction holds the message
 */
public record HeldMessage(PoppedMessage message, String group, long partitionId, UUID token, Origin origin, String session,
                          LeasedBatch lease) {
    /**
     * What the claim found.
     *
     * @param committed the last offset that the group had settled
     * @param start the first offset that it claimed
     * @param behind how many messages were behind this one
     */
    record Origin(long committed, long start, long behind) {
        static Origin of(ClaimDecision.Claim claim, PoppedMessage message) {
            return new Origin(claim.candidate().nextRead() - 1, claim.start(), claim.candidate().nextOffset() - message.offset() - 1);
        }
    }

    /** Whether there were messages behind it when it was claimed. */
    public boolean more() {
        return origin.behind() > 0;
    }

    /** How many messages had to wait for it when it was claimed. */
    public long waiting() {
        return isShared() ? 0 : origin.behind();
    }

    /** Whether a shared cursor has handed it out, so that nothing but its lease holds it. */
    public boolean isShared() {
        return lease != null && lease.isShared();
    }

    /** The ack that completes it. */
    public Ack ack() {
        return Ack.of(message.transactionId(), partitionId, group, token.toString());
    }

    /** The message in a transaction whose session has these settings. */
    public HeldMessage in(String newSession) {
        return new HeldMessage(message, group, partitionId, token, origin, newSession, lease);
    }

    CursorKey cursor() {
        return new CursorKey(partitionId, group);
    }
}
