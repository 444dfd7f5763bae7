package dev.lockstep.observe;

import dev.lockstep.observe.WorkerReports.NodeReport;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.Parameters;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.worker.HandlerActivity.Report;
import dev.lockstep.worker.HandlerActivity.Seen;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** {@code GET /api/v1/workers}: the handlers and the waiting pops of all nodes. Handlers work for the default tenant, so the others see none. */
@Path("/api/v1/workers")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class WorkerResource {
    /** The pops of a node that has been silent for so long have ended with it. */
    private static final Duration SILENT = Duration.ofSeconds(30);

    @Inject
    private WorkerReports reports;
    @Inject
    private CurrentCaller caller;

    /** The handlers and waiting pops of all nodes. {@code truncated} says that a node has more waiting pops than it reports. */
    public record Workers(List<WorkerView> workers, List<NodePops> waitingPops, boolean truncated) {
    }

    /**
     * Pops of a group that wait on a node.
     *
     * @param node without the name of its host, except for the default tenant
     * @param queue null if they wait for the queues of a namespace, a task or both. What they do not name is empty
     * @param partition null if they wait for any
     */
    public record NodePops(String node, String queue, String partition, String namespace, String task, String consumerGroup, int pops) {
    }

    /**
     * A handler on a node.
     *
     * @param reportedAt when the node last said so; a node that is gone is listed for an hour
     * @param started false if the handler is stopped
     * @param running how many messages it works on
     * @param runningSince when the first of them began, null without one
     * @param messages the first ten of them
     * @param handled messages that it has completed since it was deployed
     * @param failed attempts that it has not
     * @param advice why it works on fewer messages than it could, null if it does not
     */
    public record WorkerView(String node, String reportedAt, String queue, String consumerGroup, String handler, String mode, int concurrency,
                             boolean started, int running, String runningSince, List<RunningMessage> messages, long handled, long failed,
                             LastFailure lastFailure, String advice) {
        static WorkerView of(NodeReport node, Report handler) {
            List<RunningMessage> messages = handler.messages().stream().map(seen -> new RunningMessage(at(node, seen), seen.partitionId(),
                seen.partition(), seen.transactionId(), seen.attempt())).toList();
            Seen failure = handler.lastFailure();
            return new WorkerView(node.node(), WireTime.micros(node.at()), handler.queue(), handler.consumerGroup(), handler.handler(),
                handler.mode(), handler.concurrency(), handler.started(), handler.running(), messages.isEmpty() ? null : messages.get(0).since(),
                messages, handler.handled(), handler.failed(), failure == null ? null : new LastFailure(at(node, failure), failure.error(),
                failure.partitionId(), failure.partition(), failure.transactionId(), failure.attempt()), handler.advice());
        }

        private static String at(NodeReport node, Seen seen) {
            Instant at = node.at().minusMillis(seen.millisAgo());
            return WireTime.micros(at);
        }
    }

    public record RunningMessage(String since, String partitionId, String partition, String transactionId, int attempt) {
    }

    public record LastFailure(String at, String error, String partitionId, String partition, String transactionId, int attempt) {
    }

    @GET
    @QueueFrom(Source.QUERY)
    public Workers list(@QueryParam("queue") String queue) {
        String asked = Parameters.name(queue);
        UUID tenant = caller.get().tenant();
        boolean isDefault = tenant.equals(Caller.DEFAULT_TENANT);
        // pops of a namespace or a task may be those of other queues
        boolean seesAll = caller.rights().hasPlainRole();
        List<NodeReport> nodes = reports.all();
        Instant heardSince = nodes.get(0).at().minus(SILENT);
        List<NodeReport> alive = nodes.stream().filter(node -> node.at().isAfter(heardSince)).toList();
        return new Workers(
            nodes.stream().flatMap(node -> node.handlers().stream().map(handler -> WorkerView.of(node, handler)))
                .filter(handler -> isDefault && (asked == null || asked.equals(handler.queue()))).toList(),
            alive.stream().flatMap(node -> node.pops().rows().stream()
                .filter(some -> some.tenant().equals(tenant) && (asked == null || (some.queue() == null ? seesAll : asked.equals(some.queue()))))
                .map(some -> new NodePops(isDefault ? node.node() : node.node().substring(node.node().lastIndexOf('-') + 1), some.queue(),
                    some.partition(), some.namespace(), some.task(), some.group(), some.pops()))).toList(),
            alive.stream().anyMatch(node -> node.pops().truncated()));
    }
}
