package dev.lockstep.delivery;

import dev.lockstep.platform.idempotency.IdempotentCalls;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.step.Ack;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;

/** {@code POST /api/v1/ack} and {@code /api/v1/ack/batch}, which are the same (contract section B.4). */
@ApplicationScoped
@Path("api/v1/ack")
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_WRITE)
public class AckResource {
    private static final String INVALID_LEASE_ERROR = "invalid or expired lease";
    private static final String STALE_ERROR = "transaction is unresolvable, already committed, or acknowledgment is stale";

    @Inject
    private AckBatches acks;
    @Inject
    private CurrentCaller caller;
    @Inject
    private IdempotentCalls calls;

    /**
     * The result of one item.
     *
     * @param leaseReleased whether the acks of its lease and partition released the lease
     * @param dlq whether it is a failure, and one of those acks made a dead letter
     * @param noop whether the message was settled before
     */
    public record ItemResponse(int index, String transactionId, boolean success, String error, boolean leaseReleased, boolean dlq,
                               boolean noop) {

        static ItemResponse of(int index, AckDecision.Result result) {
            return new ItemResponse(index, result.ack().transactionId(), result.outcome().isSuccess(), error(result),
                result.leaseReleased(), result.anyDeadLettered() && result.ack().status().isFailure(),
                result.outcome() == AckDecision.Outcome.NOOP);
        }

        static ItemResponse withoutPartition(int index, String transactionId) {
            return new ItemResponse(index, transactionId, false, "partitionId is not a partition id", false, false, false);
        }

        private static String error(AckDecision.Result result) {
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

    @POST
    public List<ItemResponse> ack(byte[] body) {
        List<Ack> items = AckParser.parse(body);
        List<ItemResponse> results = acks.ack(caller.get(), items, calls.key(body, Response.Status.OK.getStatusCode()));
        if (items.get(0).consumerGroup().equals(Ack.QUEUE_MODE)) {
            results.stream().filter(result -> INVALID_LEASE_ERROR.equals(result.error()) || STALE_ERROR.equals(result.error()))
                .forEach(result -> Warnings.addToResult(result.index(), AckParser.WITHOUT_GROUP));
        }
        return results;
    }

    @POST
    @Path("batch")
    public List<ItemResponse> ackBatch(byte[] body) {
        return ack(body);
    }
}
