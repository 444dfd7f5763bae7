package dev.lockstep.observe;

import dev.lockstep.browse.BacklogRepository;
import dev.lockstep.browse.BacklogRepository.Lag;
import dev.lockstep.browse.QueueBrowseRepository;
import dev.lockstep.browse.QueueCounts;
import dev.lockstep.browse.QueueSummary;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/** What {@code /api/v1/resources} shows over all queues (contract section F.3). */
@Path("/api/v1/resources")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
@QueueFrom(Source.NOWHERE)
public class OverviewResource {
    @Inject
    private QueueBrowseRepository queues;
    @Inject
    private BacklogRepository backlogs;
    @Inject
    private SampleRepository samples;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;

    /**
     * A summary of a tenant.
     *
     * @param messages over all queues, each as its slowest group sees it
     * @param statsAge seconds since the statistics were computed: always 0, each request computes them
     */
    public record Overview(long queues, long partitions, long namespaces, long tasks, QueueCounts messages, Lag lag, String timestamp,
                           long statsAge) {
        static Overview of(List<QueueSummary> queues, Lag lag, Instant now) {
            return new Overview(queues.size(), queues.stream().mapToLong(QueueSummary::partitions).sum(),
                byLabel(queues, QueueSummary::namespace).size(), byLabel(queues, QueueSummary::task).size(), QueueSummary.sum(queues), lag,
                WireTime.millis(now), 0);
        }
    }

    /** The namespaces of queues, in order. */
    public record Namespaces(List<Namespace> namespaces) {
    }

    public record Namespace(String namespace, long queues, long partitions, LabelledMessages messages) {
        static Namespace of(String name, List<QueueSummary> queues) {
            return new Namespace(name, queues.size(), queues.stream().mapToLong(QueueSummary::partitions).sum(),
                LabelledMessages.of(queues));
        }
    }

    /** The tasks of queues, in order. */
    public record Tasks(List<Task> tasks) {
    }

    public record Task(String task, long queues, long partitions, LabelledMessages messages) {
        static Task of(String name, List<QueueSummary> queues) {
            return new Task(name, queues.size(), queues.stream().mapToLong(QueueSummary::partitions).sum(), LabelledMessages.of(queues));
        }
    }

    /** The messages of all queues with a namespace or task, each queue as its slowest group sees it. */
    public record LabelledMessages(long total, long pending) {
        static LabelledMessages of(List<QueueSummary> queues) {
            QueueCounts sum = QueueSummary.sum(queues);
            return new LabelledMessages(sum.total(), sum.pending());
        }
    }

    @GET
    @Path("overview")
    public Overview overview() {
        UUID tenant = caller.get().tenant();
        return transactions.call(() -> Overview.of(queues.summaries(tenant), backlogs.lag(tenant), samples.now()));
    }

    @GET
    @Path("namespaces")
    public Namespaces namespaces() {
        return new Namespaces(byLabel(summaries(), QueueSummary::namespace).entrySet().stream()
            .map(label -> Namespace.of(label.getKey(), label.getValue())).toList());
    }

    @GET
    @Path("tasks")
    public Tasks tasks() {
        return new Tasks(byLabel(summaries(), QueueSummary::task).entrySet().stream()
            .map(label -> Task.of(label.getKey(), label.getValue())).toList());
    }

    private List<QueueSummary> summaries() {
        return transactions.call(() -> queues.summaries(caller.get().tenant()));
    }

    /** Queues by namespace or task, in order; those without one are left out. */
    static Map<String, List<QueueSummary>> byLabel(List<QueueSummary> queues, Function<QueueSummary, String> label) {
        return queues.stream().filter(queue -> !label.apply(queue).isEmpty())
            .collect(Collectors.groupingBy(label, TreeMap::new, Collectors.toList()));
    }
}
