package dev.lockstep.observe;

import dev.lockstep.browse.BacklogRepository;
import dev.lockstep.browse.BacklogRepository.QueueLag;
import dev.lockstep.observe.LoadRepository.Leased;
import dev.lockstep.observe.LoadRepository.PartitionUse;
import dev.lockstep.observe.LoadRepository.Worker;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.Listed;
import dev.lockstep.platform.rest.Parameters;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.queue.QueueFilter;
import dev.lockstep.ready.ReadinessIndexes;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.Comparator;
import java.util.List;

/** The part of {@code /api/v1/analytics} that shows leases, groups, waiting pops and lag (contract section F.4). */
@Path("/api/v1/analytics")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class LoadResource {
    private static final int QUEUES = 20;
    private static final int MAX_QUEUES = 200;

    @Inject
    private LoadRepository load;
    @Inject
    private BacklogRepository backlogs;
    @Inject
    private SampleRepository samples;
    @Inject
    private ReadinessIndexes readiness;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;

    /** The live leases of each group on each queue, those with the most messages first. */
    public record Workers(String capturedAt, long leases, long messages, List<Worker> workers, boolean truncated) {
    }

    /** How many partitions of each queue are in use, the queues with the most partitions first. */
    public record Liveness(String capturedAt, List<PartitionUse> rows, boolean truncated) {
    }

    /** The pops that wait for messages on this node. */
    public record WaitingPops(String capturedAt, long parked, List<WaitingPop> queues) {
    }

    /** @param partition null for pops that wait for any partition of the queue */
    public record WaitingPop(String queueName, String consumerGroup, String partition, int parked) {
    }

    @GET
    @Path("worker-metrics")
    @QueueFrom(Source.QUERY)
    public Workers workers(@QueryParam("queue") String queue, @QueryParam("namespace") String namespace, @QueryParam("task") String task) {
        QueueFilter filter = QueueFilter.of(queue, namespace, task);
        return transactions.call(() -> {
            Leased leased = load.leases(caller.get().tenant(), filter);
            return new Workers(now(), leased.leases(), leased.messages(), leased.workers().rows(), leased.workers().truncated());
        });
    }

    @GET
    @Path("queue-lag")
    @QueueFrom(Source.QUERY)
    public Response queueLag(@QueryParam("queue") String queue, @QueryParam("namespace") String namespace, @QueryParam("task") String task) {
        QueueFilter filter = QueueFilter.of(queue, namespace, task);
        Listed<QueueLag> lags = transactions.call(() -> backlogs.lags(caller.get().tenant(), filter));
        return lags.responseWith(lags.rows());
    }

    @GET
    @Path("partition-liveness")
    @QueueFrom(Source.QUERY)
    public Liveness liveness(@QueryParam("queue") String queue, @QueryParam("namespace") String namespace, @QueryParam("task") String task,
                             @QueryParam("limit") String limit) {
        QueueFilter filter = QueueFilter.of(queue, namespace, task);
        long atMost = Parameters.limit(limit, QUEUES, MAX_QUEUES);
        return transactions.call(() -> {
            Listed<PartitionUse> listed = Listed.of(load.partitionUse(caller.get().tenant(), filter, atMost + 1), atMost);
            return new Liveness(now(), listed.rows(), listed.truncated());
        });
    }

    @GET
    @Path("queue-parked-replicas")
    @QueueFrom(Source.NOWHERE)
    public WaitingPops waitingPops() {
        List<WaitingPop> pops = readiness.waiting(caller.get().tenant()).stream().filter(count -> count.pops() > 0)
            .map(count -> new WaitingPop(count.queue(), count.group(), count.partition(), count.pops()))
            .sorted(Comparator.comparing(WaitingPop::queueName).thenComparing(WaitingPop::consumerGroup)
                .thenComparing(WaitingPop::partition, Comparator.nullsFirst(Comparator.naturalOrder())))
            .toList();
        return new WaitingPops(transactions.call(this::now), pops.stream().mapToLong(WaitingPop::parked).sum(), pops);
    }

    private String now() {
        return WireTime.millis(samples.now());
    }
}
