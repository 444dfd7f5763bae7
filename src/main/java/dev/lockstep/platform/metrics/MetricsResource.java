package dev.lockstep.platform.metrics;

import dev.lockstep.platform.BuildVersion;
import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import io.micrometer.core.instrument.Measurement;
import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.Tag;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Returns the metrics as JSON and in the text format of Prometheus (contract section F.4). */
@Path("metrics")
@ServerWide
@ApplicationScoped
@RequiredLevel(AccessLevel.PUBLIC)
@QueueFrom(Source.NOWHERE)
public class MetricsResource {
    private static final String PROMETHEUS_TEXT = "text/plain; version=0.0.4; charset=utf-8";

    @Inject
    private Metrics metrics;

    /** @param metrics the series of each metric; names have underscores */
    public record MetricsResponse(String version, Map<String, List<Series>> metrics) {
    }

    /**
     * One series.
     *
     * @param values {@code value} of a gauge, {@code count} of a counter, {@code count}, {@code total_time} and {@code max} (seconds) of
     *     a histogram; null if there is no number at the moment
     */
    public record Series(Map<String, String> labels, Map<String, Double> values) {
    }

    @GET
    @Produces(MediaType.APPLICATION_JSON)
    public MetricsResponse json() {
        return response(metrics.all());
    }

    @GET
    @Path("prometheus")
    @Produces(PROMETHEUS_TEXT)
    public String text() {
        return metrics.text();
    }

    static MetricsResponse response(List<Meter> meters) {
        Map<String, List<Series>> metrics = new TreeMap<>();
        meters.forEach(meter -> metrics.computeIfAbsent(meter.getId().getName().replace('.', '_'), name -> new ArrayList<>())
            .add(series(meter)));
        return new MetricsResponse(BuildVersion.application(), metrics);
    }

    private static Series series(Meter meter) {
        Map<String, String> labels = new LinkedHashMap<>();
        for (Tag tag : meter.getId().getTags()) {
            labels.put(tag.getKey(), tag.getValue());
        }
        Map<String, Double> values = new LinkedHashMap<>();
        for (Measurement measurement : meter.measure()) {
            double value = measurement.getValue();
            values.put(measurement.getStatistic().name().toLowerCase(Locale.ROOT), Double.isFinite(value) ? value : null);
        }
        return new Series(labels, values);
    }
}
