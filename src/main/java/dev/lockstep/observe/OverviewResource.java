package dev.lockstep.observe;

import dev.lockstep.browse.BacklogRepository;
import dev.lockstep.browse.BacklogRepository.Lag;
import dev.lockstep.browse.QueueCounts;
import dev.lockstep.browse.QueueSumRepository;
import dev.lockstep.browse.QueueSumRepository.Labelled;
import dev.lockstep.browse.QueueSumRepository.Total;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.json.WireTime;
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
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;

/** What {@code /api/v1/resources} shows over all queues (contract section F.3). */
@Path("/api/v1/resources")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
@QueueFrom(Source.NOWHERE)
public class OverviewResource {
    @Inject
    private QueueSumRepository sums;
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
        static Overview of(Total total, Lag lag, Instant now) {
            return new Overview(total.sum().queues(), total.sum().partitions(), total.namespaces(), total.tasks(), total.sum().messages(), lag,
                WireTime.millis(now), 0);
        }
    }

    /** The namespaces of queues, in order. */
    public record Namespaces(List<Namespace> namespaces) {
    }

    public record Namespace(String namespace, long queues, long partitions, LabelledMessages messages) {
        static Namespace of(Labelled queues) {
            return new Namespace(queues.label(), queues.sum().queues(), queues.sum().partitions(), LabelledMessages.of(queues.sum().messages()));
        }
    }

    /** The tasks of queues, in order. */
    public record Tasks(List<Task> tasks) {
    }

    public record Task(String task, long queues, long partitions, LabelledMessages messages) {
        static Task of(Labelled queues) {
            return new Task(queues.label(), queues.sum().queues(), queues.sum().partitions(), LabelledMessages.of(queues.sum().messages()));
        }
    }

    /** The messages of all queues with a namespace or task, each queue as its slowest group sees it. */
    public record LabelledMessages(long total, long pending) {
        static LabelledMessages of(QueueCounts sum) {
            return new LabelledMessages(sum.total(), sum.pending());
        }
    }

    @GET
    @Path("overview")
    public Overview overview() {
        UUID tenant = caller.get().tenant();
        return transactions.call(() -> Overview.of(sums.total(tenant, QueueFilter.ALL), backlogs.lag(tenant), samples.now()));
    }

    @GET
    @Path("namespaces")
    public Namespaces namespaces() {
        return new Namespaces(labelled(QueueLabel.NAMESPACE).map(Namespace::of).toList());
    }

    @GET
    @Path("tasks")
    public Tasks tasks() {
        return new Tasks(labelled(QueueLabel.TASK).map(Task::of).toList());
    }

    /** Queues by namespace or task, in order; those without one are left out. */
    private Stream<Labelled> labelled(QueueLabel label) {
        return transactions.call(() -> sums.byLabel(caller.get().tenant(), QueueFilter.ALL, label)).stream()
            .filter(queues -> !queues.label().isEmpty());
    }
}
