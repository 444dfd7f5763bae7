package dev.lockstep.browse;

import dev.lockstep.ack.PartitionControlService;
import dev.lockstep.browse.PartitionViews.PartitionBacklog;
import dev.lockstep.browse.PartitionViews.PartitionView;
import dev.lockstep.message.PartitionName;
import dev.lockstep.message.PartitionRights;
import dev.lockstep.platform.audit.Audited;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.json.Descriptive;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.RequestReader;
import dev.lockstep.platform.json.UnsetFilters;
import dev.lockstep.platform.rest.Parameters;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.platform.security.Right;
import dev.lockstep.step.Ack;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.NotNull;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;

/** {@code /api/v1/resources/partitions}: what blocks a group on a partition, and what an operator can do about it. */
@Path("/api/v1/resources/partitions")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class PartitionResource {
    private static final int PARTITIONS = 610;
    private static final int MAX_PARTITIONS = 5000;

    @Inject
    private BacklogRepository backlogs;
    @Inject
    private PartitionBrowseRepository partitions;
    @Inject
    private DeliveryStatusRepository standings;

    @Inject
    private PartitionControlService controls;
    @Inject
    private RequestReader requests;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;
    @Inject
    private PartitionRights rights;

    /** The partitions with the largest backlogs. */
    public record Partitions(List<PartitionBacklog> partitions) {
    }

    /**
     * @param consumerGroup null for queue mode
     * @param offset of the message that is meant; null for all
     */
    record ControlRequest(String consumerGroup, @Min(value = 0, message = "offset must be 0 or more") Long offset) {
    }

    /**
     * @param consumerGroup null for queue mode
     * @param offset of the message; null for the first unsettled one with the transactionId
     */
    record SkipRequest(String consumerGroup, @NotNull(message = "transactionId (string) is required") String transactionId,
                       @Min(value = 0, message = "offset must be 0 or more") Long offset, @Descriptive String reason) {
    }

    /** @param released how many messages are delivered again */
    public record Released(boolean success, String queue, String partition, String partitionId, String consumerGroup, long released) {
    }

    /** @param wasDelayed false if the message could be delivered before */
    public record Retried(boolean success, String queue, String partition, String partitionId, String consumerGroup, boolean wasDelayed) {
    }

    /** @param skipped the transactionId of the new dead letter */
    public record Skipped(boolean success, String queue, String partition, String partitionId, String consumerGroup, String skipped) {
    }

    @GET
    @QueueFrom(Source.QUERY)
    public Partitions list(@QueryParam("queue") String queue, @QueryParam("partition") String partition, @QueryParam("search") String search,
                           @QueryParam("limit") String limit) {
        String ofQueue = Parameters.name(queue);
        String named = Parameters.name(partition);
        String sought = Parameters.name(search);
        long atMost = Parameters.limit(limit, PARTITIONS, MAX_PARTITIONS);
        return new Partitions(transactions.call(() -> backlogs.largest(caller.get().tenant(), ofQueue, named, sought, atMost)));
    }

    @GET
    @Path("{partitionId}")
    @QueueFrom(Source.CODE)
    public PartitionView detail(@PathParam("partitionId") String partitionId, @QueryParam("excluded") String excluded,
                                @QueryParam("dead") String dead) {
        long id = id(Right.READ, partitionId);
        boolean withExcluded = Flags.isSet("excluded", excluded);
        boolean withDead = Flags.isSet("dead", dead);
        return transactions.call(() -> partitions.find(caller.get().tenant(), id)
            .map(found -> found.with(withExcluded ? standings.excluded(found) : null, withDead ? standings.dead(found) : null)))
            .orElseThrow(PartitionResource::notFound);
    }

    /** Ends the lease of a group, so that its messages are delivered again. */
    @POST
    @Audited
    @Destructive
    @Path("{partitionId}/release")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.CODE)
    public Released release(@PathParam("partitionId") String partitionId, byte[] body) {
        long id = id(Right.OPERATE, partitionId);
        ControlRequest request = control(body);
        String group = group(request.consumerGroup());
        PartitionName name = name(id);
        long released = transactions.retry(() -> controls.release(caller.get(), id, group, request.offset()));
        return new Released(true, name.queue(), name.partition(), partitionId, group, released);
    }

    /** Lets the next attempt begin now. */
    @POST
    @Audited
    @Destructive
    @Path("{partitionId}/retry")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.CODE)
    public Retried retry(@PathParam("partitionId") String partitionId, byte[] body) {
        long id = id(Right.OPERATE, partitionId);
        ControlRequest request = control(body);
        String group = group(request.consumerGroup());
        PartitionName name = name(id);
        boolean wasDelayed = transactions.retry(() -> controls.retry(caller.get(), id, group, request.offset()));
        return new Retried(true, name.queue(), name.partition(), partitionId, group, wasDelayed);
    }

    /** Makes the next message of a group a dead letter. */
    @POST
    @Audited
    @Destructive
    @Path("{partitionId}/skip")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.CODE)
    public Skipped skip(@PathParam("partitionId") String partitionId, byte[] body) {
        long id = id(Right.OPERATE, partitionId);
        SkipRequest request = requests.read(body, SkipRequest.class);
        String group = group(request.consumerGroup());
        PartitionName name = name(id);
        transactions.retry(() -> {
            controls.skip(caller.get(), id, group, request.transactionId(), request.offset(), request.reason());
            return null;
        });
        return new Skipped(true, name.queue(), name.partition(), partitionId, group, request.transactionId());
    }

    private ControlRequest control(byte[] body) {
        ControlRequest request = requests.read(body, ControlRequest.class);
        UnsetFilters.refuse(JsonBody.parse(body, 1, ErrorCode.BAD_REQUEST), "offset");
        return request;
    }

    private PartitionName name(long id) {
        return transactions.call(() -> partitions.name(id)).orElseThrow(PartitionResource::notFound);
    }

    private static String group(String name) {
        return name == null || name.isEmpty() ? Ack.QUEUE_MODE : name;
    }

    private long id(Right right, String text) {
        return rights.require(right, Parameters.partitionId(text)).orElseThrow(PartitionResource::notFound);
    }

    private static Refusal notFound() {
        return new Refusal(ErrorCode.NOT_FOUND, "Partition not found");
    }
}
