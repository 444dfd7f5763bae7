package dev.lockstep.history;

import com.github.f4b6a3.uuid.UuidCreator;
import dev.lockstep.history.TraceBodies.TraceList;
import dev.lockstep.history.TraceBodies.TraceNames;
import dev.lockstep.history.TraceBodies.TraceRequest;
import dev.lockstep.message.PartitionRights;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.RequestReader;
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
import jakarta.ws.rs.Encoded;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.OptionalLong;
import java.util.UUID;

/** {@code /api/v1/traces}: what workers record about messages, found again by the message or by a name. */
@Path("/api/v1/traces")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class TraceResource {
    private static final int LIMIT = 200;
    private static final int NAMES_LIMIT = 100;
    /** No partition has this id. */
    private static final long NO_PARTITION = -1;
    private static final int MAX_LIMIT = 1000;

    @Inject
    private TraceRepository traces;
    @Inject
    private RequestReader requests;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;
    @Inject
    private PartitionRights rights;

    public record Recorded(boolean success, UUID traceId) {
    }

    public record NotRecorded(boolean success, String error, String code) {
    }

    @POST
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.CODE)
    public Response record(byte[] body) {
        TraceRequest trace = requests.read(body, TraceRequest.class, "data", "messageId");
        JsonValue fields = JsonBody.parse(body, 1, ErrorCode.BAD_REQUEST);
        JsonValue data = fields.field("data");
        String json = data == null ? "null" : data.compact();
        // ignored unless it is a UUID
        JsonValue messageId = fields.field("messageId");
        UUID message = messageId == null ? null : messageId.uuidOrNull();
        if (trace.partitionId() == null) {
            caller.rights().requirePlainRole();
        }
        Long partition = trace.partitionId() == null ? null
            : rights.require(Right.OPERATE, Parameters.partitionId(trace.partitionId())).orElse(NO_PARTITION);
        UUID id = UuidCreator.getTimeOrderedEpochPlus1();
        return transactions.call(() -> traces.record(caller.get().tenant(), id, trace, message, partition, json))
            ? Response.status(Response.Status.CREATED).entity(new Recorded(true, id)).build()
            : ErrorResponse.response(ErrorCode.NOT_FOUND, new NotRecorded(false, "Partition not found", ErrorCode.NOT_FOUND.wireName()));
    }

    @GET
    @Path("names")
    @QueueFrom(Source.NOWHERE)
    public TraceNames names(@QueryParam("limit") String limit, @QueryParam("offset") String offset) {
        Page page = Page.of(limit, offset, NAMES_LIMIT, MAX_LIMIT);
        return transactions.call(() -> traces.names(caller.get().tenant(), page));
    }

    @GET
    @Path("by-name/{name: [^/]+}")
    @QueueFrom(Source.NOWHERE)
    public TraceList ofName(@Encoded @PathParam("name") String name, @QueryParam("limit") String limit,
                            @QueryParam("offset") String offset) {
        String sought = Names.ofSegment(name);
        Page page = Page.of(limit, offset, LIMIT, MAX_LIMIT);
        return transactions.call(() -> traces.ofName(caller.get().tenant(), sought, page));
    }

    /** The traces of a message, which may be gone. An invalid partition id has none. */
    @GET
    @Path("{partitionId: [^/]+}/{transactionId: [^/]+}")
    @QueueFrom(Source.CODE)
    public TraceList ofMessage(@Encoded @PathParam("partitionId") String partitionId,
                               @Encoded @PathParam("transactionId") String transactionId, @QueryParam("limit") String limit,
                               @QueryParam("offset") String offset) {
        OptionalLong partition = rights.require(Right.READ, Parameters.partitionId(Names.ofSegment(partitionId)));
        String txn = Names.ofSegment(transactionId);
        Page page = Page.of(limit, offset, LIMIT, MAX_LIMIT);
        return partition.isEmpty() ? new TraceList(List.of(), 0, page)
            : transactions.call(() -> traces.ofMessage(caller.get().tenant(), partition.getAsLong(), txn, page));
    }
}
