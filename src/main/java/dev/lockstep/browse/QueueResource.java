package dev.lockstep.browse;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.lockstep.browse.QueueViews.Depth;
import dev.lockstep.browse.QueueViews.QueueDetail;
import dev.lockstep.browse.QueueViews.QueueOutline;
import dev.lockstep.browse.QueueViews.Sizes;
import dev.lockstep.browse.QueueViews.Usage;
import dev.lockstep.browse.StateCountRepository.QueueStates;
import dev.lockstep.browse.UnsettledRepository.Kind;
import dev.lockstep.browse.UnsettledRepository.Start;
import dev.lockstep.browse.UnsettledRepository.UnsettledList;
import dev.lockstep.group.MatchCountJob;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.audit.Audited;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Booleans;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.rest.Listed;
import dev.lockstep.platform.rest.Page;
import dev.lockstep.platform.rest.Parameters;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.platform.security.Right;
import dev.lockstep.queue.QueueFilter;
import dev.lockstep.retention.QueueDeletionService;
import dev.lockstep.step.Ack;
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
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;

/** {@code /api/v1/resources/queues}: what queues hold, and their deletion (contract section F.3). */
@Path("/api/v1/resources/queues")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class QueueResource {
    private static final String LANES = "lanes";
    private static final int UNSETTLED = 50;
    private static final int MAX_UNSETTLED = 200;

    @Inject
    private QueueBrowseRepository queues;
    @Inject
    private BacklogRepository backlogs;
    @Inject
    private StateCountRepository counts;

    @Inject
    private UnsettledRepository unsettled;

    @Inject
    private QueueDeletionService deletions;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;
    @Inject
    private MatchCountJob matches;

    /** A tenant's queues, and what else it stores. */
    public record QueueList(List<QueueSummary> queues, @JsonUnwrapped Usage usage, boolean truncated) {
    }

    /** The queues without their statistics, for clients that only ask which queues there are. */
    public record Lanes(List<QueueOutline> queues, String stats, boolean truncated) {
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
    @QueueFrom(Source.NOWHERE)
    public Object list(@QueryParam("stats") String stats, @QueryParam("limit") String limit, @QueryParam("offset") String offset) {
        UUID tenant = caller.get().tenant();
        Page page = Page.of(limit, offset, QueueBrowseRepository.MAX_QUEUES, QueueBrowseRepository.MAX_QUEUES);
        if (LANES.equals(stats)) {
            Listed<QueueOutline> lanes = transactions.call(() -> queues.lanes(tenant, page));
            return new Lanes(lanes.rows(), LANES, lanes.truncated());
        }
        return transactions.call(() -> {
            Listed<QueueSummary> listed = queues.summaries(tenant, QueueFilter.ALL, page);
            return new QueueList(listed.rows(), queues.usage(tenant), listed.truncated());
        });
    }

    @GET
    @Path("{queue}")
    @QueueFrom(Source.CODE)
    public QueueDetail detail(@Encoded @PathParam("queue") String queue, @QueryParam("limit") String limit,
                              @QueryParam("offset") String offset) {
        caller.rights().require(Right.OPTIONS, Names.ofSegment(queue));
        if (!caller.rights().has(Right.READ, Names.ofSegment(queue))) {
            return ofQueue(queue, name -> queues.find(caller.get().tenant(), name).map(QueueDetail::ofOptions));
        }
        Page page = Page.of(limit, offset, QueueViews.PARTITIONS, QueueViews.MAX_PARTITIONS);
        return ofQueue(queue, name -> queues.detail(caller.get().tenant(), name, page));
    }

    @GET
    @Path("{queue}/depth")
    @QueueFrom(Source.PATH)
    public Depth depth(@Encoded @PathParam("queue") String queue, @QueryParam("group") String group) {
        String ofGroup = Parameters.name(group);
        matches.catchUp(caller.get().tenant(), Names.ofSegment(queue));
        return ofQueue(queue, name -> queues.find(caller.get().tenant(), name).map(found -> backlogs.depth(found, ofGroup)));
    }

    @GET
    @Path("{queue}/states")
    @QueueFrom(Source.PATH)
    public QueueStates states(@Encoded @PathParam("queue") String queue) {
        boolean exact = matches.catchUp(caller.get().tenant(), Names.ofSegment(queue));
        return ofQueue(queue, name -> queues.find(caller.get().tenant(), name).map(found -> counts.count(found, exact)));
    }

    @GET
    @Path("{queue}/unsettled")
    @QueueFrom(Source.PATH)
    public UnsettledList unsettled(@Encoded @PathParam("queue") String queue, @QueryParam("group") String group,
                                   @QueryParam("state") String state, @QueryParam("limit") String limit,
                                   @QueryParam("after") String after) {
        String ofGroup = Objects.requireNonNullElse(Parameters.name(group), Ack.QUEUE_MODE);
        Kind kind = Parameters.choice("state", state, Kind.WAITING);
        int most = (int) Parameters.limit(limit, UNSETTLED, MAX_UNSETTLED);
        Start start = Start.of(after);
        return ofQueue(queue,
            name -> queues.find(caller.get().tenant(), name).map(found -> unsettled.list(found, ofGroup, kind, start, most)));
    }

    @GET
    @Path("{queue}/sizes")
    @QueueFrom(Source.PATH)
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
    @QueueFrom(Source.PATH)
    public Deletion delete(@Encoded @PathParam("queue") String queue, @QueryParam("decrypt") String decrypt) {
        String name = Names.ofSegment(queue);
        boolean endsEncryption = Booleans.read("decrypt", decrypt, false);
        UUID tenant = caller.get().tenant();
        return Deletion.of(name,
            transactions.callLong(() -> endsEncryption ? deletions.deleteAndEndEncryption(tenant, name) : deletions.delete(tenant, name)));
    }

    /** How many messages a purge has removed, settled ones too. */
    public record QueuePurge(String queue, long purged) {
    }

    @DELETE
    @Audited
    @Destructive
    @Path("{queue}/messages")
    @RequiredLevel(AccessLevel.ADMIN)
    @QueueFrom(Source.PATH)
    public QueuePurge purge(@Encoded @PathParam("queue") String queue) {
        String name = Names.ofSegment(queue);
        return new QueuePurge(name, transactions.callLong(() -> deletions.purge(caller.get().tenant(), name)));
    }
}
