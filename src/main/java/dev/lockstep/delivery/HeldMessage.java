package dev.lockstep.delivery;

import dev.lockstep.delivery.cursor.CursorKey;
import dev.lockstep.platform.wake.PartitionsReady;
import dev.lockstep.step.Ack;
import java.util.List;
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
     * @param isSettled whether the claim has completed the message already, so that only a rollback brings it back
     */
    record Origin(long committed, long start, long behind, boolean isSettled) {
        static Origin of(Claim claim, PoppedMessage message) {
            return new Origin(claim.candidate().nextRead() - 1, claim.start(), claim.candidate().nextOffset() - message.offset() - 1, false);
        }
    }

    /** Messages of one partition that a worker has leased, in order. */
    public static final class LeasedBatch {
        private final PopRequest request;
        private final Delivery delivery;

        LeasedBatch(PopRequest request, Delivery delivery) {
            this.request = request;
            this.delivery = delivery;
        }

        public List<HeldMessage> messages() {
            return HeldMessage.messages(delivery, request.group(), null, this);
        }

        /** Whether a shared cursor has handed them out. Then they have no order, and each is settled alone. */
        public boolean isShared() {
            return delivery.decision().shared() != null;
        }

        /** Whether that cursor has more at once. */
        public boolean sharesMore() {
            return delivery.decision().sharesMore();
        }

        public UUID token() {
            return delivery.leaseToken();
        }

        /** The lease, as long as it was given. */
        public RunningLease lease() {
            return new RunningLease(token(), claim().partitionId(), request.group(), claim().leaseSeconds());
        }

        /** Whether the queue has limits. */
        boolean isLimited() {
            return claim().candidate().limits() != null;
        }

        /** Whether other consumers may be waiting until its messages are settled. */
        boolean holdsOthersBack() {
            return isLimited() || isShared() && claim().candidate().sharing().isInOrder();
        }

        PartitionsReady released() {
            return claim().released(request.group());
        }

        private Claim claim() {
            return delivery.claims().get(0);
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

    static List<HeldMessage> messages(Delivery delivery, String group, String session, LeasedBatch lease) {
        return delivery.claims().stream().flatMap(claim -> delivery.messages().stream().map(message -> new HeldMessage(message, group,
            claim.partitionId(), delivery.leaseToken(), HeldMessage.Origin.of(claim, message), session, lease))).toList();
    }
}
