package dev.lockstep.observe;

import dev.lockstep.platform.metrics.Metrics;
import dev.lockstep.platform.security.Caller;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.Tags;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;

/** A count of each queue, as a bounded number of series. */
@NullMarked
final class QueueSeries {
    private QueueSeries() {
    }

    static List<MultiGauge.Row<?>> deadLetters(Figures figures, int named) {
        return of(figures, named, queue -> queue.deadLetters() == null ? 0 : queue.deadLetters().kept());
    }

    static List<MultiGauge.Row<?>> delayed(Figures figures, int named) {
        return of(figures, named, queue -> queue.row().delayed());
    }

    /** Names so many of the default tenant's queues, those with the highest counts first. All others are one series. */
    private static List<MultiGauge.Row<?>> of(Figures figures, int named, ToLongFunction<Figures.Queue> counted) {
        Map<String, Long> byLabel = new HashMap<>();
        figures.of(Caller.DEFAULT_TENANT).queues().stream()
            .sorted(Comparator.comparingLong(counted).reversed().thenComparing(queue -> queue.row().name())).limit(named)
            .forEach(queue -> byLabel.merge(Metrics.label(queue.row().name()), counted.applyAsLong(queue), Long::sum));
        long all = figures.tenants().values().stream().flatMap(tenant -> tenant.queues().stream()).mapToLong(counted).sum();
        byLabel.merge("other", all - byLabel.values().stream().mapToLong(Long::longValue).sum(), Long::sum);
        List<MultiGauge.Row<?>> rows = new ArrayList<>();
        byLabel.forEach((queue, count) -> rows.add(MultiGauge.Row.of(Tags.of("queue", queue), count)));
        return rows;
    }
}
