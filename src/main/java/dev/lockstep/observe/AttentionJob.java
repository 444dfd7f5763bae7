package dev.lockstep.observe;

import dev.lockstep.observe.Attention.Item;
import dev.lockstep.observe.Attention.Kind;
import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.platform.metrics.Metrics;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Counts the problems of all tenants that need an operator's attention, for the metrics. It keeps running while the database hangs. */
@NullMarked
@ApplicationScoped
public class AttentionJob implements PeriodicJob {
    private record Labels(Kind kind, boolean isUrgent) {
    }

    @Inject
    private Verdicts verdicts;
    @Inject
    private StatisticsJob statistics;
    @Inject
    private LockHolderRepository locks;
    @Inject
    private Metrics metrics;
    private volatile Map<Labels, Long> counts = Map.of();

    @Override
    public String name() {
        return "attention";
    }

    @Override
    public Duration pause() {
        return statistics.pause();
    }

    @Override
    public void beforeFirstRequest() {
        for (Kind kind : Kind.values()) {
            for (Labels labels : List.of(new Labels(kind, true), new Labels(kind, false))) {
                metrics.gauge("lockstep.attention.items", "Problems that the console lists", () -> counts.getOrDefault(labels, 0L),
                    "kind", kind.wireName(), "severity", Attention.severity(labels.isUrgent()));
            }
        }
    }

    @Override
    public void run(Run run) {
        List<Item> items = verdicts.ofAllTenants(Cell.current().isFirst() ? locks.recentHolders() : List.of());
        counts = items.stream().collect(Collectors.groupingBy(item -> new Labels(item.kind(), item.isUrgent()), Collectors.counting()));
    }
}
