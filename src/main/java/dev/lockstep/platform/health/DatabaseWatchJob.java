package dev.lockstep.platform.health;

import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.database.DatabaseProbe;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.platform.metrics.Metrics;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import org.jspecify.annotations.NullMarked;

/** Finds out for the metrics whether the database works. It needs no call, and no free connection of the pool. */
@NullMarked
@ApplicationScoped
public class DatabaseWatchJob implements PeriodicJob {
    /** This is independent of the metrics' interval, which may be too long for a timely alert. */
    private static final Duration PAUSE = Duration.ofSeconds(10);

    @Inject
    private DatabaseProbe probe;
    @Inject
    private Metrics metrics;
    /** A node starts only if its database is up, so the first run skips the probe. */
    private volatile boolean isUp = true;
    private boolean isStarting = true;

    @Override
    public String name() {
        return "database-watch";
    }

    @Override
    public Duration pause() {
        return PAUSE;
    }

    @Override
    public void beforeFirstRequest() {
        if (Cell.current().isFirst()) {
            metrics.gauge("lockstep.database.up", "1 while the database answers this node and accepts writes", () -> isUp ? 1 : 0);
        }
    }

    @Override
    public void run(Run run) {
        if (!isStarting && Cell.current().isFirst()) {
            isUp = probe.answers();
        }
        isStarting = false;
    }
}
