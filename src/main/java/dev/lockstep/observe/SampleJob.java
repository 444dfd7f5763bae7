package dev.lockstep.observe;

import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.job.Pace;
import dev.lockstep.platform.job.PeriodicJob;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;

/** Samples the counters of all queues at each full minute of the database's clock, and deletes old samples. */
@ApplicationScoped
public class SampleJob implements PeriodicJob {
    /** A sample looks at every partition. While nothing is written, it rests so many times as long as it takes. */
    private static final long PAUSES_WHILE_IDLE = 200;

    @Inject
    private SampleRepository samples;
    @Inject
    private StatisticsJob statistics;
    @Inject
    private StatisticsRepository activity;
    @Inject
    private Settings settings;
    @Inject
    private Transactions transactions;
    private volatile Duration untilNextMinute = Duration.ZERO;
    private final Pace pace = new Pace(System::nanoTime);
    private long writesAtSample;

    @Override
    public String name() {
        return "queue-samples";
    }

    @Override
    public Duration pause() {
        return untilNextMinute;
    }

    @Override
    public void run(Run run) {
        untilNextMinute = Duration.ofMinutes(1);
        long writes = transactions.call(activity::activity).backlogs();
        if (writes != writesAtSample || pace.hasRested(PAUSES_WHILE_IDLE)) {
            pace.run(() -> untilNextMinute = transactions.call(() -> samples.sample(statistics.totals())));
            writesAtSample = writes;
        }
        Duration retention = Duration.ofDays(settings.number(Setting.METRICS_RETENTION_DAYS));
        boolean more = true;
        while (more && run.continues()) {
            more = transactions.call(() -> samples.deleteOld(samples.now().minus(retention)));
        }
    }
}
