package dev.lockstep.ack;

import dev.lockstep.ack.AckResponses.ItemResponse;
import dev.lockstep.message.PartitionRights;
import dev.lockstep.platform.idempotency.IdempotentCalls;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.platform.trace.MessagingCall;
import dev.lockstep.platform.trace.SpanLinks;
import dev.lockstep.step.Ack;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;

/** {@code POST /api/v1/ack} and {@code /api/v1/ack/batch}, which are the same. */
@ApplicationScoped
@Path("api/v1/ack")
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_WRITE)
public class AckResource {
    @Inject
    private AckBatches acks;
    @Inject
    private CurrentCaller caller;
    @Inject
    private IdempotentCalls calls;
    @Inject
    private PartitionRights rights;

    @POST
    @QueueFrom(Source.CODE)
    public List<ItemResponse> ack(byte[] body) {
        List<Ack> items = AckParser.parse(body);
        rights.requireForAcks(items);
        SpanLinks.ofThisCall().describe(() -> MessagingCall.settling("ack", items));
        List<ItemResponse> results = acks.ack(caller.get(), caller.rights(), items, calls.key(body, Response.Status.OK.getStatusCode()));
        if (items.get(0).consumerGroup().equals(Ack.QUEUE_MODE)) {
            results.stream().filter(result -> AckResponses.INVALID_LEASE_ERROR.equals(result.error()) || AckResponses.STALE_ERROR.equals(result.error()))
                .forEach(result -> Warnings.addToResult(result.index(), AckParser.WITHOUT_GROUP));
        }
        return results;
    }

    @POST
    @Path("batch")
    @QueueFrom(Source.CODE)
    public List<ItemResponse> ackBatch(byte[] body) {
        return ack(body);
    }
}
