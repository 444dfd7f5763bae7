package dev.lockstep.admin;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.util.RawValue;
import com.github.f4b6a3.uuid.UuidCreator;
import dev.lockstep.message.PushItemParser;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.RequestReader;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.ErrorResponse;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.RequiredLevel;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import jakarta.ws.rs.Encoded;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.UUID;

/** {@code /api/v1/traces}: what workers record about messages, found again by the message or by a name (contract section F.4). */
@Path("/api/v1/traces")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class TraceResource {
    static final int MAX_NAMES = 100;
    /** UTF-8 bytes of a name: it must fit an index entry, as the names of queues do. */
    static final int MAX_NAME_BYTES = Names.BUDGET_BYTES;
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

    /**
     * A new trace, without its {@code data} and its {@code messageId}, which may be any JSON value.
     *
     * @param partitionId null for a trace without a partition
     */
    record TraceRequest(@NotEmpty(message = "transactionId is required") String transactionId, String partitionId, String consumerGroup,
                        @NotNull(message = "traceNames must be an array of strings")
                        @Size(max = MAX_NAMES, message = "a trace has at most " + MAX_NAMES + " names")
                        List<@NotEmpty(message = "the names of a trace must not be empty") String> traceNames,
                        String eventType, String worker) {
        TraceRequest {
            traceNames = traceNames == null ? List.of() : traceNames.stream().distinct().toList();
            eventType = eventType == null ? "event" : eventType;
        }

        @AssertTrue(message = "transactionId has more than " + PushItemParser.MAX_TRANSACTION_ID_BYTES + " bytes, or a name more than "
            + MAX_NAME_BYTES)
        boolean isStorable() {
            return bytes(transactionId) <= PushItemParser.MAX_TRANSACTION_ID_BYTES
                && traceNames.stream().allMatch(name -> bytes(name) <= MAX_NAME_BYTES);
        }

        private static int bytes(String text) {
            return text == null ? 0 : text.getBytes(StandardCharsets.UTF_8).length;
        }
    }

    public record Recorded(boolean success, UUID traceId) {
    }

    public record NotRecorded(boolean success, String error) {
    }

    /**
     * A page of traces, the newest first.
     *
     * @param traces as {@link #view} makes them
     * @param total of all pages
     */
    public record TraceList(List<Map<String, Object>> traces, long total, Page pagination) {
        /** {@code traces} under their other name. */
        @JsonProperty
        public List<Map<String, Object>> events() {
            return traces;
        }
    }

    /** @param total of all pages */
    public record TraceNames(@JsonProperty("trace_names") List<TraceName> names, long total, Page pagination) {
    }

    /**
     * A name that traces have.
     *
     * @param traceCount traces with the name, of {@code messageCount} messages
     * @param lastSeen when the newest of them was recorded
     */
    public record TraceName(@JsonProperty("trace_name") String name, @JsonProperty("trace_count") long traceCount,
                            @JsonProperty("message_count") long messageCount, @JsonProperty("last_seen") String lastSeen) {
    }

    /** A trace with every field under both of the names that clients read. Queue and partition are null when the partition is gone. */
    static Map<String, Object> view(Trace trace, String queue, String partition) {
        Map<String, Object> fields = new LinkedHashMap<>();
        put(fields, "traceId", "trace_id", trace.id());
        put(fields, "partitionId", "partition_id", trace.partitionId() == null ? null : trace.partitionId().toString());
        put(fields, "messageId", "message_id", trace.messageId());
        put(fields, "transactionId", "transaction_id", trace.transactionId());
        put(fields, "consumerGroup", "consumer_group", trace.consumerGroup());
        put(fields, "eventType", "event_type", trace.eventType());
        put(fields, "worker", "worker_id", trace.worker());
        put(fields, "names", "trace_names", trace.names());
        put(fields, "createdAt", "created_at", WireTime.micros(trace.createdAt()));
        put(fields, "queueName", "queue_name", queue);
        put(fields, "partitionName", "partition_name", partition);
        fields.put("data", new RawValue(trace.data()));
        return fields;
    }

    private static void put(Map<String, Object> fields, String name, String otherName, Object value) {
        fields.put(name, value);
        fields.put(otherName, value);
    }

    @POST
    @RequiredLevel(AccessLevel.READ_WRITE)
    public Response record(byte[] body) {
        TraceRequest trace = requests.read(body, TraceRequest.class, "data", "messageId");
        JsonValue fields = JsonBody.parse(body, 1, ErrorCode.BAD_REQUEST);
        JsonValue data = fields.field("data");
        String json = data == null ? "null" : data.compact();
        // ignored unless it is a UUID
        JsonValue messageId = fields.field("messageId");
        UUID message = messageId == null ? null : messageId.uuidOrNull();
        Long partition = trace.partitionId() == null ? null : Parameters.partitionId(trace.partitionId()).orElse(NO_PARTITION);
        UUID id = UuidCreator.getTimeOrderedEpochPlus1();
        return transactions.call(() -> traces.record(caller.get().tenant(), id, trace, message, partition, json))
            ? Response.status(Response.Status.CREATED).entity(new Recorded(true, id)).build()
            : ErrorResponse.response(ErrorCode.NOT_FOUND, new NotRecorded(false, "Partition not found"));
    }

    @GET
    @Path("names")
    public TraceNames names(@QueryParam("limit") String limit, @QueryParam("offset") String offset) {
        Page page = Page.of(limit, offset, NAMES_LIMIT, MAX_LIMIT);
        return transactions.call(() -> traces.names(caller.get().tenant(), page));
    }

    @GET
    @Path("by-name/{name: [^/]+}")
    public TraceList ofName(@Encoded @PathParam("name") String name, @QueryParam("limit") String limit,
                            @QueryParam("offset") String offset) {
        String sought = Names.ofSegment(name);
        Page page = Page.of(limit, offset, LIMIT, MAX_LIMIT);
        return transactions.call(() -> traces.ofName(caller.get().tenant(), sought, page));
    }

    /** The traces of a message, which may be gone. An invalid partition id has none. */
    @GET
    @Path("{partitionId: [^/]+}/{transactionId: [^/]+}")
    public TraceList ofMessage(@Encoded @PathParam("partitionId") String partitionId,
                               @Encoded @PathParam("transactionId") String transactionId, @QueryParam("limit") String limit,
                               @QueryParam("offset") String offset) {
        OptionalLong partition = Parameters.partitionId(Names.ofSegment(partitionId));
        String txn = Names.ofSegment(transactionId);
        Page page = Page.of(limit, offset, LIMIT, MAX_LIMIT);
        return partition.isEmpty() ? new TraceList(List.of(), 0, page)
            : transactions.call(() -> traces.ofMessage(caller.get().tenant(), partition.getAsLong(), txn, page));
    }
}
