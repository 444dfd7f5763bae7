package dev.lockstep.observe;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.platform.rest.Listed;
import dev.lockstep.ready.ReadinessIndexes;
import dev.lockstep.ready.ReadinessIndexes.Waiting;
import dev.lockstep.worker.HandlerActivity.Report;
import dev.lockstep.worker.WorkerRuntime;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Tells the other nodes what the handlers of this one do, and which pops wait here: every two seconds while that changes, otherwise every
 * ten. A node with neither writes nothing.
 */
@ApplicationScoped
public class WorkerReports implements PeriodicJob {
    private static final System.Logger LOG = System.getLogger(WorkerReports.class.getName());
    private static final Duration PAUSE = Duration.ofSeconds(2);
    private static final long IDLE_NANOS = Duration.ofSeconds(10).toNanos();
    private static final TypeReference<List<Report>> REPORTS = new TypeReference<>() { };
    private static final TypeReference<List<Waiting>> POPS = new TypeReference<>() { };
    /** Of so many targets a node reports the waiting pops. */
    private static final int MAX_TARGETS = 1000;
    /** During an update of the cluster, nodes may have other fields. */
    private static final ObjectMapper JSON = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** The handlers and the waiting pops of a node, as they were at an instant of the database's clock. */
    record NodeReport(String node, Instant at, List<Report> handlers, Listed<Waiting> pops) {
    }

    @Inject
    private WorkerRuntime runtime;
    @Inject
    private ReadinessIndexes readiness;

    @Inject
    private WorkerNodeRepository nodes;
    @Inject
    private Transactions transactions;
    private final String self = hostName() + "-" + UUID.randomUUID().toString().substring(0, 8);
    private volatile List<Report> last = List.of();
    private volatile List<Waiting> lastPops = List.of();
    private long reportedAt;

    private static String hostName() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException nameless) {
            return "node";
        }
    }

    @Override
    public String name() {
        return "handler-reports";
    }

    @Override
    public Duration pause() {
        return PAUSE;
    }

    @Override
    public void run(Run run) {
        List<Report> reports = runtime.reports();
        List<Waiting> pops = pops();
        boolean isEmpty = reports.isEmpty() && pops.isEmpty();
        if (isEmpty ? !isListed() : isOld(reports) && pops.equals(lastPops)) {
            return;
        }
        transactions.call(() -> {
            if (isEmpty) {
                nodes.remove(self);
            } else {
                nodes.report(self, write(reports), write(pops));
            }
            return null;
        });
        last = reports;
        lastPops = pops;
        reportedAt = System.nanoTime();
    }

    /** One target beyond the limit tells readers that there are more. */
    private List<Waiting> pops() {
        return readiness.allWaiting().stream().limit(MAX_TARGETS + 1).toList();
    }

    private boolean isListed() {
        return !last.isEmpty() || !lastPops.isEmpty();
    }

    /** A node that stops has no handlers; one that was killed stays listed for a while. */
    void stop(@Observes @BeforeDestroyed(ApplicationScoped.class) Object stopping) {
        if (isListed()) {
            try {
                transactions.run(() -> nodes.remove(self));
            } catch (RuntimeException e) {
                LOG.log(System.Logger.Level.DEBUG, "this node stays in the list of workers for an hour", e);
            }
        }
    }

    /** Whether the other nodes know all this already. */
    private boolean isOld(List<Report> reports) {
        boolean same = reports.size() == last.size() && System.nanoTime() - reportedAt < IDLE_NANOS;
        for (int i = 0; same && i < reports.size(); i++) {
            same = reports.get(i).isLike(last.get(i));
        }
        return same;
    }

    private static String write(List<?> reports) {
        try {
            return JSON.writeValueAsString(reports);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    /** What all nodes do: first this one, now; then the others, when they last reported. */
    List<NodeReport> all() {
        List<Report> own = runtime.reports();
        return transactions.call(() -> {
            List<NodeReport> all = new ArrayList<>();
            all.add(new NodeReport(self, nodes.now(), own, Listed.of(pops(), MAX_TARGETS)));
            nodes.others(self).forEach(node -> all.add(new NodeReport(node.node(), node.reportedAt(), read(node.handlers(), REPORTS),
                Listed.of(read(node.waitingPops(), POPS), MAX_TARGETS))));
            return all;
        });
    }

    private static <T> List<T> read(String json, TypeReference<List<T>> type) {
        try {
            return json == null ? List.of() : JSON.readValue(json, type);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }
}
