package dev.lockstep.retention;

import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.job.PeriodicJob;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;

/** Drops partitions that nobody has used for long (contract section F.4). The next push to such a partition creates it again. */
@ApplicationScoped
public class PartitionCleanup implements PeriodicJob {
    private static final int PARTITIONS = 500;

    @Inject
    private PartitionCleanupRepository repository;
    @Inject
    private Transactions transactions;
    @Inject
    private Settings settings;

    @Override
    public String name() {
        return "partition-cleanup";
    }

    @Override
    public Duration pause() {
        return Duration.ofSeconds(settings.number(Setting.PARTITION_CLEANUP_INTERVAL_S));
    }

    @Override
    public void run(Run run) {
        long days = settings.number(Setting.PARTITION_CLEANUP_DAYS);
        long last = 0;
        boolean more = settings.flag(Setting.PARTITION_CLEANUP_ENABLED);
        while (more && run.continues()) {
            long after = last;
            List<Long> unused = transactions.call(() -> repository.find(after, days, PARTITIONS));
            drop(unused, days, run);
            more = unused.size() == PARTITIONS;
            last = more ? unused.get(PARTITIONS - 1) : last;
        }
    }

    private void drop(List<Long> partitions, long days, Run run) {
        if (partitions.isEmpty()) {
            return;
        }
        try {
            transactions.call(() -> repository.drop(partitions, days));
        } catch (RuntimeException e) {
            DatabaseFailure.rethrowOutage(e);
            if (partitions.size() > 1) {
                partitions.forEach(partition -> drop(List.of(partition), days, run));
            } else {
                run.failed("partition " + partitions.get(0) + " could not be dropped", e);
            }
        }
    }
}
