package dev.lockstep.ack;

import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What the response to acks says about each of them. */
@NullMarked
public final class AckResponses {
    static final String INVALID_LEASE_ERROR = "invalid or expired lease";

    static final String STALE_ERROR = "transaction is unresolvable, already committed, or acknowledgment is stale";

    private AckResponses() {
    }

    /**
     * The result of one item.
     *
     * @param leaseReleased whether the acks of its lease and partition released the lease
     * @param dlq whether it is a failure, and one of those acks made a dead letter
     * @param noop whether the message was settled before
     */
    public record ItemResponse(int index, String transactionId, boolean success, @Nullable String error, boolean leaseReleased,
            boolean dlq, boolean noop) {

        static ItemResponse of(int index, AckOutcomes.Result result) {
            return new ItemResponse(index, result.ack().transactionId(), result.outcome().isSuccess(), error(result),
                result.leaseReleased(), result.anyDeadLettered() && result.ack().status().isFailure(),
                result.outcome() == AckOutcomes.Outcome.NOOP);
        }

        static ItemResponse withoutPartition(int index, String transactionId) {
            return new ItemResponse(index, transactionId, false, "partitionId is not a partition id", false, false, false);
        }

        private static @Nullable String error(AckOutcomes.Result result) {
            long partitionId = result.ack().partitionId();
            return switch (result.outcome()) {
                case SETTLED, NOOP, REPEATED -> null;
                case INVALID_LEASE -> INVALID_LEASE_ERROR;
                case STALE -> STALE_ERROR;
                case UNKNOWN_PARTITION -> "no partition " + partitionId;
                case FOREIGN_PARTITION -> "partition " + partitionId + " not owned by this tenant";
            };
        }
    }
}
