package dev.lockstep.platform.metrics;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class FormerMetricsTest {
    @Test
    void formerNamesShowTheValuesOfTheirSuccessors() {
        Metrics metrics = new Metrics();
        metrics.counter("lockstep.acks", "", "outcome", "failed").increment(2);
        metrics.counter("lockstep.messages.dead.lettered", "").increment(3);
        metrics.gauge("lockstep.job.success.age.seconds", "", () -> 99, "job", "retention");
        metrics.gauge("lockstep.job.success.age.seconds", "", () -> 4, "job", "statistics");
        metrics.gauge("lockstep.job.duration.seconds", "", () -> 5, "job", "statistics");

        assertEquals(List.of("lockstep_acks_total{outcome=\"failed\",verdict=\"failed\"} 2.0", "lockstep_dead_letters_filed_total 3.0",
                "lockstep_figures_age_seconds 4.0", "lockstep_figures_duration_seconds 5.0"),
            metrics.text().lines().filter(line -> line.matches("lockstep_(acks|dead|figures).*")).sorted().toList());
    }
}
