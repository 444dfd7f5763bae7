package dev.lockstep.browse;

import dev.lockstep.ack.DeadLetterWriteRepository;
import dev.lockstep.browse.MessageBrowseRepository.Filter;
import dev.lockstep.browse.MessageViews.MessageDetail;
import dev.lockstep.browse.MessageViews.MessageList;
import dev.lockstep.deadletter.DeadLetterRights;
import dev.lockstep.deadletter.ReplayResponses;
import dev.lockstep.deadletter.ReplayService;
import dev.lockstep.message.PartitionRights;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.audit.Audited;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.rest.ErrorResponse;
import dev.lockstep.platform.rest.Page;
import dev.lockstep.platform.rest.Parameters;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.platform.security.Right;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.Encoded;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.OptionalLong;

/** {@code /api/v1/messages}: browsing messages, and their dead letters by the message's address (contract sections F.1, F.2). */
@Path("/api/v1/messages")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class MessageResource {
    /** The farthest page: beyond it a list has to be narrowed by its instants. */
    static final long MAX_OFFSET = 10_000;
    private static final int LIMIT = 200;
    private static final int MAX_LIMIT = 1000;

    @Inject
    private DeadLetterWriteRepository deletions;

    @Inject
    private MessageBrowseRepository messages;
    @Inject
    private MessageDetailRepository details;
    @Inject
    private DeliveryStatusRepository standings;

    @Inject
    private ReplayService replays;
    @Inject
    private ReplayResponses replayResponses;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;
    @Inject
    private PartitionRights partitionRights;
    @Inject
    private DeadLetterRights deadLetterRights;

    /** @param deleted how many dead letters, of all groups */
    public record Deleted(boolean success, String partitionId, String transactionId, int deleted) {
    }

    public record NotDeleted(boolean success, String partitionId, String transactionId, String error, String code, String message) {
    }

    @GET
    @QueueFrom(Source.QUERY)
    public MessageList list(@QueryParam("queue") String queue, @QueryParam("partition") String partition,
                            @QueryParam("namespace") String namespace, @QueryParam("task") String task,
                            @QueryParam("status") String status, @QueryParam("from") String from, @QueryParam("to") String to,
                            @QueryParam("limit") String limit, @QueryParam("offset") String offset,
                            @QueryParam("states") String states) {
        boolean withStates = Flags.isSet("states", states);
        Filter filter = Filter.of(queue, partition, namespace, task, status, from, to);
        Page page = Page.of(limit, offset, LIMIT, MAX_LIMIT);
        if (page.offset() > MAX_OFFSET) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "offset must be at most " + MAX_OFFSET + ": narrow the list by from and to");
        }
        return transactions.call(() -> {
            MessageList list = messages.list(caller.get().tenant(), filter, page);
            return withStates ? list.with(standings.states(list.messages())) : list;
        });
    }

    /** A message; without an offset, the newest one with the transactionId. */
    @GET
    @Path("{partitionId}/{transactionId}")
    @QueueFrom(Source.CODE)
    public MessageDetail detail(@Encoded @PathParam("partitionId") String partitionId,
                                @Encoded @PathParam("transactionId") String transactionId, @QueryParam("offset") String offset) {
        Long at = offset == null || offset.isEmpty() ? null : Long.valueOf(Parameters.number("offset", offset, 0));
        OptionalLong partition = partitionRights.require(Right.READ, Parameters.partitionId(Names.ofSegment(partitionId)));
        String txn = Names.ofSegment(transactionId);
        return partition.stream().boxed()
            .flatMap(id -> transactions.call(() -> details.detail(caller.get().tenant(), id, txn, at)).stream())
            .findFirst().orElseThrow(() -> new Refusal(ErrorCode.NOT_FOUND, "Message not found"));
    }

    /** Deletes the dead letters of a message. The message itself stays, and so does one without dead letters. */
    @DELETE
    @Audited
    @Destructive
    @Path("{partitionId}/{transactionId}")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.CODE)
    public Response delete(@Encoded @PathParam("partitionId") String partitionId,
                           @Encoded @PathParam("transactionId") String transactionId) {
        String id = Names.ofSegment(partitionId);
        String txn = Names.ofSegment(transactionId);
        OptionalLong partition = deadLetterRights.requireForMessage(Parameters.partitionId(id), txn);
        int deleted = partition.isEmpty() ? 0
            : transactions.call(() -> deletions.delete(caller.get().tenant(), partition.getAsLong(), txn));
        return deleted > 0 ? Response.ok(new Deleted(true, id, txn, deleted)).build()
            : ErrorResponse.response(ErrorCode.NOT_FOUND, new NotDeleted(false, id, txn, "Message not found",
                ErrorCode.NOT_FOUND.wireName(), "Only dead letters can be removed, and no dead letter has this address"));
    }

    /** Replays the newest dead letter of a message. */
    @POST
    @Audited
    @Destructive
    @Path("{partitionId}/{transactionId}/retry")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.CODE)
    public Response retry(@Encoded @PathParam("partitionId") String partitionId,
                          @Encoded @PathParam("transactionId") String transactionId, byte[] body) {
        String txn = Names.ofSegment(transactionId);
        OptionalLong partition = deadLetterRights.requireForMessage(Parameters.partitionId(Names.ofSegment(partitionId)), txn);
        return partition.isEmpty() ? ReplayResponses.gone()
            : replayResponses.of(body, target -> replays.replay(caller.get(), partition.getAsLong(), txn, target));
    }
}
