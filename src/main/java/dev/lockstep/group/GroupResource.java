package dev.lockstep.group;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.lockstep.group.GroupBrowseRepository.Detail;
import dev.lockstep.group.GroupBrowseRepository.Group;
import dev.lockstep.group.GroupBrowseRepository.Lagging;
import dev.lockstep.group.GroupCursors.Reach;
import dev.lockstep.group.GroupService.Deleted;
import dev.lockstep.group.GroupService.Preview;
import dev.lockstep.group.PositionRepository.Position;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.audit.Audited;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.LimitRefusal;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Booleans;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.KnownNames;
import dev.lockstep.platform.json.RequestReader;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.ErrorResponse;
import dev.lockstep.platform.rest.Listed;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.platform.security.Right;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.validation.constraints.NotNull;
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
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * {@code /api/v1/consumer-groups} (contract section E).
 *
 * <p>Groups may be called {@code positions} or {@code lagging}, as two of the routes are. JAX-RS prefers a literal path to a template for
 * all methods, so methods that such a path lacks are repeated for it. The detail of the group {@code lagging} has the path {@code
 * %6Cagging}.
 */
@Path("/api/v1/consumer-groups")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class GroupResource {
    private static final long DEFAULT_MIN_LAG_SECONDS = 3600;
    private static final KnownNames SEEK_FIELDS = KnownNames.of("field of a seek", "toEnd", "timestamp")
        .and("dryRun", "onlyForward", "maxSkipped")
        .advising("the path names it: …/partitions/{partition}/seek", "partition", "partitionName");

    @Inject
    private GroupBrowseRepository browse;
    @Inject
    private PositionRepository positions;
    @Inject
    private GroupService service;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;
    @Inject
    private RequestReader requests;
    @Inject
    private GroupTraitsRepository traits;
    @Inject
    private MatchCountJob matches;

    /** Where a group starts on partitions that it has not read yet. */
    record Subscription(@NotNull(message = "subscriptionTimestamp is required") String subscriptionTimestamp) {
        Instant from() {
            return instant(subscriptionTimestamp, "subscriptionTimestamp");
        }
    }

    /** @param rowsUpdated the number of the group's registrations */
    record Subscribed(boolean success, String consumerGroup, String newTimestamp, int rowsUpdated) {
    }

    record Positions(String consumerGroup, List<Object> entries) {
        /** A partition on which the group has no position, or that does not exist. */
        record Unknown(String queue, String partition, Long offset) {
        }

        static Positions of(String group, List<Position> positions) {
            return new Positions(group, positions.stream().<Object>map(position -> position.offset() == null
                ? new Unknown(position.queue(), position.partition(), null) : position).toList());
        }
    }

    /** @param targetTimestamp null for the end */
    record Sought(boolean success, String consumerGroup, String queueName, String partitionName, boolean seekToEnd, String targetTimestamp,
                  int partitionsUpdated, boolean updated, long skipped, @JsonInclude(JsonInclude.Include.NON_NULL) Boolean dryRun,
                  @JsonInclude(JsonInclude.Include.NON_NULL) String countedAt) {
    }

    record SeekRefused(boolean success, String error, String code) {
    }

    record SeekNotFound(boolean success, String error, String code, String consumerGroup, String queueName, int partitionsUpdated) {
    }

    /**
     * @param queueName null if the group was deleted on all queues
     * @param deletedPartitions the number of deleted cursors
     * @param metadataDeleted whether its registrations were deleted too
     */
    record GroupDeleted(boolean success, String consumerGroup, String queueName, int deletedPartitions, boolean metadataDeleted,
                        List<String> queues) {
    }

    @GET
    @QueueFrom(Source.NOWHERE)
    public Response list() {
        Caller asking = caller.get();
        matches.catchUp(asking.tenant(), null);
        Listed<Group> groups = transactions.call(() -> browse.list(asking.tenant()));
        return groups.responseWith(groups.rows());
    }

    @GET
    @Path("lagging")
    @QueueFrom(Source.NOWHERE)
    public Response lagging(@QueryParam("minLagSeconds") String minLagSeconds) {
        Caller asking = caller.get();
        long seconds = minLag(minLagSeconds);
        matches.catchUp(asking.tenant(), null);
        Listed<Lagging> lagging = transactions.call(() -> browse.lagging(asking.tenant(), seconds));
        return lagging.responseWith(lagging.rows());
    }

    static long minLag(String seconds) {
        try {
            return seconds == null || seconds.isEmpty() ? DEFAULT_MIN_LAG_SECONDS : Long.parseLong(seconds);
        } catch (NumberFormatException e) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "minLagSeconds must be an integer");
        }
    }

    @GET
    @Path("{group: [^/]+}")
    @QueueFrom(Source.NOWHERE)
    public Response detail(@Encoded @PathParam("group") String group) {
        Caller asking = caller.get();
        String name = Names.ofSegment(group);
        matches.catchUp(asking.tenant(), null);
        Listed<Map.Entry<String, Detail>> listed = transactions.call(() -> browse.detail(asking.tenant(), name));
        Map<String, Detail> byQueue = new LinkedHashMap<>();
        listed.rows().forEach(queue -> byQueue.put(queue.getKey(), queue.getValue()));
        return byQueue.isEmpty() ? ErrorResponse.of(ErrorCode.NOT_FOUND, "Consumer group not found") : listed.responseWith(byQueue);
    }

    @GET
    @Path("positions")
    @QueueFrom(Source.NOWHERE)
    public Response detailOfPositions() {
        return detail("positions");
    }

    /** Reads positions. */
    @POST
    @Path("positions")
    @RequiredLevel(AccessLevel.READ_ONLY)
    @QueueFrom(Source.CODE)
    public Positions positions(byte[] body) {
        PositionsRequest request = PositionsRequest.parse(body);
        if (request.entries() == null) {
            caller.rights().requirePlainRole();
        } else {
            caller.rights().require(Right.READ, request.entries(), PositionsRequest.Entry::queue);
        }
        Caller asking = caller.get();
        return Positions.of(request.group(), transactions.call(() -> request.entries() == null
            ? positions.allPositions(asking.tenant(), request.group()) : positions.positions(asking.tenant(), request)));
    }

    @POST
    @Audited
    @Destructive
    @Path("{group: [^/]+}/subscription")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.CODE)
    public Response subscribe(@Encoded @PathParam("group") String group, byte[] body) {
        String name = Names.ofSegment(group);
        return FilterChange.parse(body).map(change -> changeFilter(name, change)).orElseGet(() -> Response.ok(startAt(name, body)).build());
    }

    private Response changeFilter(String group, FilterChange change) {
        caller.rights().require(Right.OPERATE, change.queue());
        UUID tenant = caller.get().tenant();
        return transactions.call(() -> traits.changeFilter(tenant, change.queue(), group, change.where()))
            ? Response.ok(new FilterChange.Changed(true, group, change.queue(), change.where().text())).build()
            : ErrorResponse.response(ErrorCode.NOT_FOUND,
                new SeekRefused(false, "the group has no filter on this queue", ErrorCode.NOT_FOUND.wireName()));
    }

    private Subscribed startAt(String name, byte[] body) {
        caller.rights().requirePlainRole();
        Instant from = requests.read(body, Subscription.class).from();
        int registrations = transactions.retry(() -> service.subscribe(caller.get(), name, from));
        return new Subscribed(true, name, WireTime.micros(from), registrations);
    }

    @POST
    @Audited
    @Destructive
    @Path("{group: [^/]*}/queues/{queue: [^/]*}/seek")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.PATH)
    public Response seekQueue(@Encoded @PathParam("group") String group, @Encoded @PathParam("queue") String queue,
                              @QueryParam("toEnd") String toEnd, @QueryParam("timestamp") String timestamp, byte[] body) {
        return seek(Names.ofSegment(group), Names.ofSegment(queue), null, body, () -> seekTarget(toEnd, timestamp, body));
    }

    @POST
    @Audited
    @Destructive
    @Path("{group: [^/]*}/queues/{queue: [^/]*}/partitions/{partition: [^/]*}/seek")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.PATH)
    public Response seekPartition(@Encoded @PathParam("group") String group, @Encoded @PathParam("queue") String queue,
                                  @Encoded @PathParam("partition") String partition, @QueryParam("toEnd") String toEnd,
                                  @QueryParam("timestamp") String timestamp, byte[] body) {
        return seek(Names.ofSegment(group), Names.ofSegment(queue), Names.ofSegment(partition), body,
            () -> seekTarget(toEnd, timestamp, body));
    }

    private Response seek(String group, String queue, String partition, byte[] body, Supplier<Instant> target) {
        Instant from;
        SeekOptions options;
        try {
            requireNames(group, queue, partition);
            from = target.get();
            options = isBlank(body) ? SeekOptions.NONE : SeekOptions.of(JsonBody.parse(body, 1, ErrorCode.BAD_REQUEST));
        } catch (LimitRefusal refusal) {
            throw refusal;
        } catch (Refusal refusal) {
            return ErrorResponse.response(refusal.code(), new SeekRefused(false, refusal.getMessage(), refusal.code().wireName()));
        }
        if (options.dryRun()) {
            matches.catchUp(caller.get().tenant(), queue);
            Preview preview = transactions.callLong(() -> service.preview(caller.get(), group, queue, partition, from));
            return preview.reach().partitions() == 0 ? notFound(group, queue, partition)
                : Response.ok(new Sought(true, group, queue, partition, from == null, WireTime.micros(preview.from()), 0, false,
                    preview.reach().skipped(), true, WireTime.micros(preview.countedAt()))).build();
        }
        Reach reach = transactions.callLong(() -> service.seek(caller.get(), group, queue, partition, from, options));
        return reach.partitions() == 0 ? notFound(group, queue, partition)
            : Response.ok(new Sought(true, group, queue, partition, from == null, WireTime.micros(from), reach.partitions(), true,
                reach.skipped(), null, null)).build();
    }

    private static Response notFound(String group, String queue, String partition) {
        String error = partition == null ? "Queue not found or has no partitions" : "Partition not found";
        return ErrorResponse.response(ErrorCode.NOT_FOUND, new SeekNotFound(false, error, ErrorCode.NOT_FOUND.wireName(), group, queue, 0));
    }

    static void requireNames(String group, String queue, String partition) {
        if (group.isEmpty() || queue.isEmpty() || "".equals(partition)) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "group, queue and partition must have names");
        }
        Names.requireFit(queue, group);
    }

    /** The target in the query or in the body. If both have one, it must be the same. */
    private static Instant seekTarget(String toEnd, String timestamp, byte[] body) {
        if (toEnd == null && timestamp == null) {
            return seekTarget(body);
        }
        boolean isToEnd = Booleans.read("toEnd", toEnd, timestamp == null);
        Instant ofQuery = timestamp == null ? null : instant(timestamp, "timestamp");
        Instant target = isBlank(body) ? ofQuery : seekTarget(body);
        if (isToEnd != (target == null) || ofQuery != null && !ofQuery.equals(target)) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "Must specify either toEnd=true or one timestamp");
        }
        return target;
    }

    private static boolean isBlank(byte[] body) {
        return new String(body, StandardCharsets.UTF_8).isBlank();
    }

    /** The instant at which to continue; null for the end, which an empty body means too. */
    static Instant seekTarget(byte[] bytes) {
        if (isBlank(bytes)) {
            return null;
        }
        JsonValue body = JsonBody.parse(bytes, 1, ErrorCode.BAD_REQUEST);
        SEEK_FIELDS.check(body);
        boolean isObject = body.is(JsonValue.Kind.OBJECT);
        JsonValue toEnd = isObject ? body.fieldOrNull("toEnd") : null;
        if (toEnd != null && !toEnd.isBoolean()) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "toEnd must be a boolean");
        }
        if (toEnd != null && toEnd.is(JsonValue.Kind.TRUE)) {
            if (body.fieldOrNull("timestamp") != null) {
                Warnings.add("timestamp was ignored, because toEnd is true");
            }
            return null;
        }
        JsonValue timestamp = isObject ? body.fieldOrNull("timestamp") : null;
        if (timestamp == null) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "Must specify toEnd=true or a timestamp");
        }
        return instant(timestamp.stringOrNull(), "timestamp");
    }

    private static Instant instant(String text, String field) {
        return WireTime.inMicroseconds(WireTime.read(field, text == null ? "" : text));
    }

    /** Deletes a group. A success even if there is no such group. */
    @DELETE
    @Audited
    @Destructive
    @Path("{group: [^/]+}")
    @RequiredLevel(AccessLevel.ADMIN)
    @QueueFrom(Source.NOWHERE)
    public GroupDeleted delete(@Encoded @PathParam("group") String group, @QueryParam("deleteMetadata") String deleteMetadata) {
        return delete(Names.ofSegment(group), null, deleteMetadata);
    }

    @DELETE
    @Audited
    @Destructive
    @Path("positions")
    @RequiredLevel(AccessLevel.ADMIN)
    @QueueFrom(Source.NOWHERE)
    public GroupDeleted deletePositions(@QueryParam("deleteMetadata") String deleteMetadata) {
        return delete("positions", null, deleteMetadata);
    }

    @DELETE
    @Audited
    @Destructive
    @Path("lagging")
    @RequiredLevel(AccessLevel.ADMIN)
    @QueueFrom(Source.NOWHERE)
    public GroupDeleted deleteLagging(@QueryParam("deleteMetadata") String deleteMetadata) {
        return delete("lagging", null, deleteMetadata);
    }

    @DELETE
    @Audited
    @Destructive
    @Path("{group: [^/]+}/queues/{queue: [^/]+}")
    @RequiredLevel(AccessLevel.ADMIN)
    @QueueFrom(Source.PATH)
    public GroupDeleted deleteOnQueue(@Encoded @PathParam("group") String group, @Encoded @PathParam("queue") String queue,
                                      @QueryParam("deleteMetadata") String deleteMetadata) {
        return delete(Names.ofSegment(group), Names.ofSegment(queue), deleteMetadata);
    }

    private GroupDeleted delete(String group, String queue, String deleteMetadata) {
        boolean withRegistrations = Booleans.parseWord(deleteMetadata)
            .orElseGet(() -> Booleans.read("deleteMetadata", deleteMetadata, true));
        Deleted deleted = transactions.callLong(() -> service.delete(caller.get(), group, queue, withRegistrations));
        TreeSet<String> queues = new TreeSet<>(deleted.queues());
        if (queue != null) {
            queues.add(queue);
        }
        return new GroupDeleted(true, group, queue, deleted.cursors(), withRegistrations, List.copyOf(queues));
    }
}
