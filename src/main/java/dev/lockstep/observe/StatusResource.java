package dev.lockstep.observe;

import dev.lockstep.browse.QueueBrowseRepository;
import dev.lockstep.browse.QueueCounts;
import dev.lockstep.browse.QueueSumRepository;
import dev.lockstep.browse.QueueSummary;
import dev.lockstep.browse.QueueViews;
import dev.lockstep.browse.QueueViews.DetailTotals;
import dev.lockstep.browse.QueueViews.PartitionDetail;
import dev.lockstep.browse.QueueViews.QueueDetail;
import dev.lockstep.deadletter.DeadLetterRepository;
import dev.lockstep.deadletter.DeadLetterViews.DeadLetters;
import dev.lockstep.deadletter.DeadLetterViews.TopError;
import dev.lockstep.deadletter.Signatures;
import dev.lockstep.observe.LoadRepository.Leased;
import dev.lockstep.observe.SampleRepository.Bucket;
import dev.lockstep.observe.SampleRepository.Growth;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.Listed;
import dev.lockstep.platform.rest.Page;
import dev.lockstep.platform.rest.Window;
import dev.lockstep.platform.rest.Window.TimeRange;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.queue.QueueFilter;
import dev.lockstep.queue.QueueOptions;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Encoded;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.UUID;

/** {@code /api/v1/status}: what a tenant's queues are doing (contract section F.4). */
@Path("/api/v1/status")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class StatusResource {
    private static final int QUEUES = 100;
    /** The newest dead letters, whose errors are shown. */
    private static final int FAILURES = 1000;

    @Inject
    private QueueBrowseRepository queues;
    @Inject
    private QueueSumRepository sums;
    @Inject
    private SampleRepository samples;
    @Inject
    private LoadRepository load;
    @Inject
    private DeadLetterRepository deadLetters;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;

    /**
     * A tenant's queues together.
     *
     * @param throughput by bucket; those in which nothing happened are left out
     * @param messages over all queues of the filter
     * @param truncated whether {@code queues} leaves some of them out
     */
    public record Status(TimeRange timeRange, int bucketMinutes, List<Throughput> throughput, List<QueueStatus> queues,
                         QueueCounts messages, Leases leases, DeadLetters deadLetterQueue, String timestamp, boolean truncated) {
    }

    /**
     * What happened in a bucket.
     *
     * @param ingested messages pushed
     * @param processed messages settled, by each group that settled them
     */
    public record Throughput(String timestamp, long ingested, long processed, double ingestedPerSecond, double processedPerSecond) {
        private static final double HUNDREDTHS = 100.0;

        static Throughput of(Bucket bucket, int bucketMinutes) {
            Growth growth = bucket.growth();
            return new Throughput(WireTime.millis(bucket.start()), growth.pushed(), growth.consumed(),
                perSecond(growth.pushed(), bucketMinutes), perSecond(growth.consumed(), bucketMinutes));
        }

        private static double perSecond(long messages, int minutes) {
            return Math.round(messages * HUNDREDTHS / (minutes * 60)) / HUNDREDTHS;
        }
    }

    /** A queue without its options. */
    public record QueueStatus(UUID id, String name, String namespace, String task, long partitions, QueueCounts messages) {
        static QueueStatus of(QueueSummary queue) {
            return new QueueStatus(queue.id(), queue.name(), queue.namespace(), queue.task(), queue.partitions(), queue.messages());
        }
    }

    /** Live leases: how many, on how many partitions, and the messages under them. */
    public record Leases(long active, long partitionsWithLeases, long totalMessages) {
        static Leases of(Leased leased) {
            return new Leases(leased.leases(), leased.partitions(), leased.messages());
        }
    }

    /** The queues with what each holds. */
    public record StatusQueues(List<QueueSummary> queues, Page pagination, boolean truncated) {
    }

    /** One queue and its partitions. */
    public record StatusQueue(QueueConfig queue, List<PartitionDetail> partitions, StatusTotals totals) {
        static StatusQueue of(QueueDetail queue) {
            return new StatusQueue(new QueueConfig(queue.id(), queue.name(), queue.namespace(), queue.task(), queue.options().priority(),
                queue.createdAt(), queue.options()), queue.partitions(), new StatusTotals(queue.totals()));
        }
    }

    public record QueueConfig(UUID id, String name, String namespace, String task, long priority, String createdAt, QueueOptions config) {
    }

    public record StatusTotals(DetailTotals messages) {
    }

    /**
     * What happened to messages over time.
     *
     * @param interval the width of a bucket
     * @param dataPoints by bucket; those in which nothing happened are left out
     */
    public record History(String from, String to, String interval, int bucketMinutes, List<HistoryPoint> dataPoints, Growth totals) {
        static History of(Window window, List<Bucket> buckets) {
            String interval = switch (window.bucketMinutes()) {
                case 1 -> "minute";
                case 60 -> "hour";
                case 1440 -> "day";
                default -> window.bucketMinutes() + " minutes";
            };
            return new History(window.range().from(), window.range().to(), interval, window.bucketMinutes(),
                buckets.stream().map(HistoryPoint::of).toList(), Growth.sum(buckets));
        }
    }

    public record HistoryPoint(String timestamp, long pushed, long consumed, long removed) {
        static HistoryPoint of(Bucket bucket) {
            Growth growth = bucket.growth();
            return new HistoryPoint(WireTime.millis(bucket.start()), growth.pushed(), growth.consumed(), growth.removed());
        }
    }

    @GET
    @QueueFrom(Source.QUERY)
    public Status status(@QueryParam("queue") String queue, @QueryParam("namespace") String namespace, @QueryParam("task") String task,
                         @QueryParam("from") String from, @QueryParam("to") String to) {
        QueueFilter filter = QueueFilter.of(queue, namespace, task, from, to);
        UUID tenant = caller.get().tenant();
        return transactions.call(() -> {
            Window window = samples.window(filter);
            Listed<QueueSummary> listed = queues.summaries(tenant, filter, new Page(QueueBrowseRepository.MAX_QUEUES, 0));
            List<TopError> errors = Signatures.signatures(deadLetters.newestFailures(tenant, filter, FAILURES)).stream()
                .map(signature -> new TopError(signature.text(), signature.n())).toList();
            return new Status(window.range(), window.bucketMinutes(), samples.series(tenant, filter, window).stream()
                .map(bucket -> Throughput.of(bucket, window.bucketMinutes())).toList(),
                listed.rows().stream().map(QueueStatus::of).toList(), sums.total(tenant, filter).sum().messages(),
                Leases.of(load.leases(tenant, filter)), deadLetters.count(tenant, filter.queue(), errors), WireTime.millis(window.now()),
                listed.truncated());
        });
    }

    @GET
    @Path("queues")
    @QueueFrom(Source.NOWHERE)
    public StatusQueues queues(@QueryParam("limit") String limit, @QueryParam("offset") String offset) {
        Page page = Page.of(limit, offset, QUEUES, QueueBrowseRepository.MAX_QUEUES);
        Listed<QueueSummary> listed = transactions.call(() -> queues.summaries(caller.get().tenant(), QueueFilter.ALL, page));
        return new StatusQueues(listed.rows(), page, listed.truncated());
    }

    @GET
    @Path("queues/{queue: [^/]+}")
    @QueueFrom(Source.PATH)
    public StatusQueue queue(@Encoded @PathParam("queue") String queue, @QueryParam("limit") String limit,
                             @QueryParam("offset") String offset) {
        String name = Names.ofSegment(queue);
        Page page = Page.of(limit, offset, QueueViews.PARTITIONS, QueueViews.MAX_PARTITIONS);
        return transactions.call(() -> queues.detail(caller.get().tenant(), name, page)).map(StatusQueue::of)
            .orElseThrow(() -> new Refusal(ErrorCode.NOT_FOUND, "Queue not found"));
    }

    @GET
    @Path("analytics")
    @QueueFrom(Source.QUERY)
    public History history(@QueryParam("queue") String queue, @QueryParam("namespace") String namespace, @QueryParam("task") String task,
                         @QueryParam("from") String from, @QueryParam("to") String to) {
        QueueFilter filter = QueueFilter.of(queue, namespace, task, from, to);
        return transactions.call(() -> {
            Window window = samples.window(filter);
            return History.of(window, samples.series(caller.get().tenant(), filter, window));
        });
    }
}
