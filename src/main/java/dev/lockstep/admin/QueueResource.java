package dev.lockstep.admin;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.lockstep.message.QueueOptions;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.audit.Audited;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.RequiredLevel;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.Encoded;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** {@code /api/v1/resources/queues}: what queues hold, and their deletion (contract section F.3). */
@Path("/api/v1/resources/queues")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class QueueResource {
    static final int PARTITIONS = 1000;
    static final int MAX_PARTITIONS = 5000;
    private static final String LANES = "lanes";

    @Inject
    private QueueBrowseRepository queues;
    @Inject
    private BacklogRepository backlogs;
    @Inject
    private QueueDeletionService deletions;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;

    /** A tenant's queues, and what else it stores. */
    public record QueueList(List<QueueSummary> queues, @JsonUnwrapped Usage usage) {
    }

    /** A tenant's keys and timers; bytes are estimated from the first rows. */
    public record Usage(long kvRows, long kvBytes, long timerRows, long timerBytes) {
    }

    /** The queues without their statistics, for clients that only ask which queues there are. */
    public record Lanes(List<Lane> queues, String stats) {
    }

    /** @param partitions how many there are */
    public record Lane(UUID id, String name, String queue, long partitions, String createdAt) {
    }

    /**
     * A queue with its partitions.
     *
     * @param partitions in name order, as many as were asked for; {@code totals.partitions} counts all
     * @param totals as the queue's slowest group sees them
     */
    public record QueueDetail(UUID id, String name, String namespace, String task, String createdAt, QueueOptions options,
                              List<PartitionDetail> partitions, QueueSummary.Segments segments, DetailTotals totals, long retainedBytes) {
        static QueueDetail of(QueueSummary queue, List<PartitionDetail> partitions) {
            return new QueueDetail(queue.id(), queue.name(), queue.namespace(), queue.task(), queue.createdAt(), queue.options(),
                partitions, queue.segments(), new DetailTotals(queue.partitions(), queue.messages()), queue.retainedBytes());
        }
    }

    /** The counts of a whole queue. */
    public record DetailTotals(long partitions, @JsonUnwrapped QueueCounts messages) {
    }

    /**
     * A partition.
     *
     * @param messages as the slowest group on this partition sees them
     * @param retainedBytes estimated from the sizes of the first and the last message
     */
    public record PartitionDetail(String id, String name, String createdAt, QueueCounts messages, Consumed cursor, String lastActivity,
                                  String oldestMessage, String newestMessage, long retainedBytes) {
        /** {@code messages} under its other name. */
        @JsonProperty
        public QueueCounts stats() {
            return messages;
        }
    }

    /** What all groups together have settled. */
    public record Consumed(long totalConsumed, String lastConsumedAt) {
    }

    /**
     * How much a group still has to settle on a queue.
     *
     * @param group as it was asked for; null = the slowest one
     * @param pending not settled, leased or not
     * @param processing leased
     * @param ready neither settled nor leased
     * @param effectivePending what is left to deliver: for a conflating group one message for each partition
     */
    public record Depth(String queue, String group, long pending, long processing, long ready, long partitionsPending,
                        long partitionsReady, boolean conflation, long effectivePending, long effectiveReady,
                        List<PartitionDepth> partitions) {
        static Depth of(String queue, String group, long pending, long processing, long partitionsPending, long partitionsReady,
                        boolean conflation, List<PartitionDepth> partitions) {
            long ready = pending - processing;
            return new Depth(queue, group, pending, processing, ready, partitionsPending, partitionsReady, conflation,
                conflation ? partitionsPending : pending, conflation ? partitionsReady : ready, partitions);
        }
    }

    /** The same for one partition. */
    public record PartitionDepth(String partition, long pending, long processing, long ready) {
    }

    /**
     * The bytes that each partition retains, estimated from its first and its last message.
     *
     * @param truncated true when there are more partitions, otherwise absent
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Sizes(String queue, Map<String, Long> partitions, Boolean truncated) {
    }

    /** What a deletion found. A missing queue is not an error. */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Deletion(boolean deleted, boolean existed, String queue, String message) {
        static Deletion of(String queue, boolean existed) {
            return new Deletion(existed, existed, queue, existed ? null : "Queue not found, nothing was deleted");
        }
    }

    /** A {@link QueueList}, or {@link Lanes} with {@code stats=lanes}. */
    @GET
    public Object list(@QueryParam("stats") String stats, @QueryParam("limit") String limit, @QueryParam("offset") String offset) {
        UUID tenant = caller.get().tenant();
        Page page = Page.of(limit, offset, QueueBrowseRepository.MAX_QUEUES, QueueBrowseRepository.MAX_QUEUES);
        return transactions.call(() -> LANES.equals(stats) ? new Lanes(queues.lanes(tenant, page), LANES)
            : new QueueList(queues.summaries(tenant, page), queues.usage(tenant)));
    }

    @GET
    @Path("{queue}")
    public QueueDetail detail(@Encoded @PathParam("queue") String queue, @QueryParam("limit") String limit,
                              @QueryParam("offset") String offset) {
        Page page = Page.of(limit, offset, PARTITIONS, MAX_PARTITIONS);
        return ofQueue(queue, name -> queues.detail(caller.get().tenant(), name, page));
    }

    @GET
    @Path("{queue}/depth")
    public Depth depth(@Encoded @PathParam("queue") String queue, @QueryParam("group") String group) {
        String ofGroup = Parameters.name(group);
        return ofQueue(queue, name -> queues.find(caller.get().tenant(), name).map(found -> backlogs.depth(found, ofGroup)));
    }

    @GET
    @Path("{queue}/sizes")
    public Sizes sizes(@Encoded @PathParam("queue") String queue) {
        return ofQueue(queue, name -> queues.find(caller.get().tenant(), name).map(queues::sizes));
    }

    private <T> T ofQueue(String segment, Function<String, Optional<T>> query) {
        String name = Names.ofSegment(segment);
        return transactions.call(() -> query.apply(name)).orElseThrow(() -> new Refusal(ErrorCode.NOT_FOUND, "Queue not found"));
    }

    @DELETE
    @Audited
    @Destructive
    @Path("{queue}")
    @RequiredLevel(AccessLevel.ADMIN)
    public Deletion delete(@Encoded @PathParam("queue") String queue) {
        String name = Names.ofSegment(queue);
        return Deletion.of(name, transactions.retry(() -> deletions.delete(caller.get().tenant(), name)));
    }
}
