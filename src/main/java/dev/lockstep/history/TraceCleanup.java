package dev.lockstep.history;

import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.job.Cleanup;
import dev.lockstep.transaction.StepHistoryRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;

/** Deletes old traces and recorded steps. */
@ApplicationScoped
public class TraceCleanup extends Cleanup {
    @Inject
    private TraceRepository traces;
    @Inject
    private StepHistoryRepository steps;
    @Inject
    private Settings settings;

    /** For the container. */
    public TraceCleanup() {
        super("trace-cleanup", Duration.ofMinutes(1), 10_000, 50);
    }

    @Override
    protected boolean delete(int skipped, int limit) {
        long seconds = settings.number(Setting.TRACE_RETENTION_S);
        boolean moreTraces = traces.deleteOld(seconds, skipped, limit);
        return steps.deleteOld(seconds, skipped, limit) || moreTraces;
    }
}
