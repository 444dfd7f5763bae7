package dev.lockstep.platform.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.config.MeterFilter;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Shows metrics and labels also under the deprecated names of earlier releases, which dashboards and alerts may use. */
@NullMarked
final class FormerMetrics implements MeterFilter {
    private static final Map<String, String> OF_STATISTICS_JOB = Map.of(
        "lockstep.job.success.age.seconds", "lockstep.figures.age.seconds",
        "lockstep.job.duration.seconds", "lockstep.figures.duration.seconds");

    private FormerMetrics() {}

    static <R extends MeterRegistry> R keptIn(R registry) {
        registry.config().meterFilter(new FormerMetrics()).onMeterAdded(meter -> mirror(meter, registry));
        return registry;
    }

    @Override
    public Meter.Id map(Meter.Id id) {
        String outcome = id.getName().equals("lockstep.acks") ? id.getTag("outcome") : null;
        return outcome == null ? id : id.withTag(Tag.of("verdict", outcome));
    }

    private static void mirror(Meter meter, MeterRegistry registry) {
        Meter.Id id = meter.getId();
        String description = "Deprecated: see " + id.getName().replace('.', '_');
        List<Tag> cell = id.getTags().stream().filter(tag -> tag.getKey().equals("cell")).toList();
        if (meter instanceof Counter counter && id.getName().equals("lockstep.messages.dead.lettered")) {
            FunctionCounter.builder("lockstep.dead.letters.filed", counter, Counter::count).description(description).tags(cell)
                .register(registry);
        } else if (meter instanceof Gauge gauge && "statistics".equals(id.getTag("job")) && OF_STATISTICS_JOB.containsKey(id.getName())) {
            Gauge.builder(OF_STATISTICS_JOB.get(id.getName()), gauge, Gauge::value).description(description).tags(cell).register(registry);
        }
    }
}
