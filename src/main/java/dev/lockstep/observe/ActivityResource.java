package dev.lockstep.observe;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.lockstep.browse.QueueBrowseRepository;
import dev.lockstep.browse.QueueCounts;
import dev.lockstep.browse.QueueSumRepository;
import dev.lockstep.browse.QueueSumRepository.Labelled;
import dev.lockstep.deadletter.DeadLetterRepository;
import dev.lockstep.observe.SampleRepository.Bucket;
import dev.lockstep.observe.SampleRepository.Growth;
import dev.lockstep.observe.SampleRepository.QueueGrowth;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.Listed;
import dev.lockstep.platform.rest.Window;
import dev.lockstep.platform.rest.Window.TimeRange;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.queue.QueueFilter;
import dev.lockstep.queue.QueueLabel;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;

/** The part of {@code /api/v1/analytics} that shows what happened to messages over time (contract section F.4). */
@Path("/api/v1/analytics")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class ActivityResource {
    /** Queues that {@code queue-ops} names at most. */
    private static final int QUEUES = 1000;

    @Inject
    private SampleRepository samples;
    @Inject
    private QueueSumRepository sums;
    @Inject
    private LoadRepository load;
    @Inject
    private DeadLetterRepository deadLetters;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;

    /**
     * What happened to the messages of queues.
     *
     * @param series over all queues asked for; buckets in which nothing happened are left out
     * @param queues each over the whole window, the busiest first
     */
    public record QueueOps(TimeRange timeRange, int bucketMinutes, List<OpsPoint> series, List<OpsRow> queues, Growth totals, boolean truncated) {
    }

    public record OpsPoint(String bucket, long pushMessages, long popMessages, long removedMessages) {
        static OpsPoint of(Bucket bucket) {
            Growth growth = bucket.growth();
            return new OpsPoint(WireTime.millis(bucket.start()), growth.pushed(), growth.consumed(), growth.removed());
        }
    }

    /**
     * A queue.
     *
     * @param popMessages settled, by each group that settled them
     * @param deadLettered dead letters that were written in the window
     */
    public record OpsRow(String queueName, String namespace, String task, long pushMessages, long popMessages, long removedMessages,
                         long deadLettered) {
        static OpsRow of(QueueGrowth queue, long deadLettered) {
            Growth growth = queue.growth();
            return new OpsRow(queue.queue(), queue.namespace(), queue.task(), growth.pushed(), growth.consumed(), growth.removed(),
                deadLettered);
        }
    }

    /**
     * What each namespace, task or queue did, and what it holds now.
     *
     * @param rows the busiest first
     */
    public record Workload(TimeRange timeRange, int bucketMinutes, String groupBy, List<WorkloadRow> rows, boolean truncated) {
    }

    /** @param key the namespace, task or queue */
    public record WorkloadRow(String key, long queues, Growth window, Held now) {
    }

    /** @param groups named groups that read; {@code retainedBytes} is estimated */
    public record Held(long pending, long processing, long deadLetter, long retainedBytes, long partitions, long groups) {
        static Held of(Labelled queues, long groups) {
            QueueCounts messages = queues.sum().messages();
            return new Held(messages.pending(), messages.processing(), messages.deadLetter(), queues.retainedBytes(),
                queues.sum().partitions(), groups);
        }
    }

    /**
     * Messages that retention removed.
     *
     * @param series buckets in which none was removed are left out
     * @param rows by namespace, task or queue when that was asked for, otherwise absent
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Retention(TimeRange timeRange, int bucketMinutes, List<RemovedPoint> series, Removed totals, List<RemovedRow> rows,
                            boolean truncated) {
    }

    public record RemovedPoint(String bucket, long totalMsgs) {
    }

    public record Removed(long totalMsgs) {
    }

    /** @param key the namespace, task or queue */
    public record RemovedRow(String key, Removed totals) {
    }

    /** @throws Refusal bad_request when the text is neither a label nor absent */
    static QueueLabel label(String groupBy, QueueLabel absent) {
        return groupBy == null || groupBy.isEmpty() ? absent : Arrays.stream(QueueLabel.values()).filter(by -> wireName(by).equals(groupBy))
            .findFirst().orElseThrow(() -> new Refusal(ErrorCode.BAD_REQUEST, "groupBy must be namespace, task or queue"));
    }

    private static String wireName(QueueLabel label) {
        return label.name().toLowerCase(Locale.ROOT);
    }

    @GET
    @Path("queue-ops")
    @QueueFrom(Source.QUERY)
    public QueueOps queueOps(@QueryParam("queue") String queue, @QueryParam("namespace") String namespace, @QueryParam("task") String task,
                             @QueryParam("from") String from, @QueryParam("to") String to) {
        QueueFilter filter = QueueFilter.of(queue, namespace, task, from, to);
        UUID tenant = caller.get().tenant();
        return transactions.call(() -> {
            Window window = samples.window(filter);
            List<Bucket> series = samples.series(tenant, filter, window);
            Map<String, Long> dead = deadLetters.countByQueue(tenant, filter, window);
            Listed<OpsRow> listed = Listed.of(samples.byQueue(tenant, filter, window, QUEUES + 1).stream()
                .map(row -> OpsRow.of(row, dead.getOrDefault(row.queue(), 0L))).toList(), QUEUES);
            return new QueueOps(window.range(), window.bucketMinutes(), series.stream().map(OpsPoint::of).toList(), listed.rows(),
                Growth.sum(series), listed.truncated());
        });
    }

    @GET
    @Path("workload")
    @QueueFrom(Source.QUERY)
    public Workload workload(@QueryParam("groupBy") String groupBy, @QueryParam("queue") String queue,
                             @QueryParam("namespace") String namespace, @QueryParam("task") String task, @QueryParam("from") String from,
                             @QueryParam("to") String to) {
        QueueFilter filter = QueueFilter.of(queue, namespace, task, from, to);
        QueueLabel by = label(groupBy, QueueLabel.NAMESPACE);
        UUID tenant = caller.get().tenant();
        return transactions.call(() -> {
            Window window = samples.window(filter);
            Listed<WorkloadRow> listed = Listed.of(workload(sums.withBytes(tenant, filter, by), samples.byLabel(tenant, filter, window, by),
                load.groups(tenant, filter, by)), QueueBrowseRepository.MAX_QUEUES);
            return new Workload(window.range(), window.bucketMinutes(), wireName(by), listed.rows(), listed.truncated());
        });
    }

    static List<WorkloadRow> workload(List<Labelled> held, Map<String, Growth> grown, Map<String, Long> groups) {
        return held.stream()
            .map(queues -> new WorkloadRow(queues.label(), queues.sum().queues(), grown.getOrDefault(queues.label(), Growth.NONE),
                Held.of(queues, groups.getOrDefault(queues.label(), 0L))))
            .sorted(Comparator.comparingLong((WorkloadRow row) -> row.window().pushed() + row.window().consumed()).reversed()
                .thenComparing(WorkloadRow::key))
            .toList();
    }

    @GET
    @Path("retention")
    @QueueFrom(Source.QUERY)
    public Retention retention(@QueryParam("groupBy") String groupBy, @QueryParam("queue") String queue,
                               @QueryParam("namespace") String namespace, @QueryParam("task") String task, @QueryParam("from") String from,
                               @QueryParam("to") String to) {
        QueueFilter filter = QueueFilter.of(queue, namespace, task, from, to);
        QueueLabel by = label(groupBy, null);
        UUID tenant = caller.get().tenant();
        return transactions.call(() -> {
            Window window = samples.window(filter);
            List<Bucket> series = samples.series(tenant, filter, window);
            Map<String, Growth> grown = by == null ? Map.of() : samples.byLabel(tenant, filter, window, by);
            Listed<RemovedRow> listed = Listed.of(grown.entrySet().stream()
                .map(sum -> new RemovedRow(sum.getKey(), new Removed(sum.getValue().removed()))).toList(), QueueBrowseRepository.MAX_QUEUES);
            return new Retention(window.range(), window.bucketMinutes(), series.stream().filter(bucket -> bucket.growth().removed() > 0)
                .map(bucket -> new RemovedPoint(WireTime.millis(bucket.start()), bucket.growth().removed())).toList(),
                new Removed(Growth.sum(series).removed()), by == null ? null : listed.rows(), listed.truncated());
        });
    }
}
