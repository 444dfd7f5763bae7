package dev.lockstep.storage;

import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.Citus;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.FullDisk;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.platform.job.Polled;
import dev.lockstep.storage.DiskReserveRepository.Reserve;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Holds disk space back, and spends it when the disk is full, because acks and deletions need some too. It stays spent until it can be
 * filled again, or until the tables have room inside their files.
 */
@NullMarked
@ApplicationScoped
public class DiskReserve implements PeriodicJob, Polled {
    private static final System.Logger LOG = System.getLogger(DiskReserve.class.getName());

    /** An attempt to fill the reserve may fill the disk for a moment. So it is rare, unless pushes wait for it. */
    private static final int RUNS_PER_ATTEMPT = 360;
    private static final int RUNS_PER_ATTEMPT_WHILE_SPENT = 3;
    /** For so many runs a refused write is reported if there was no reserve to spend. */
    private static final int REPORTED_RUNS = 30;

    @Inject
    private DiskReserveRepository repository;

    @Inject
    private StorageJob storage;

    @Inject
    private Transactions transactions;

    @Inject
    private Settings settings;
    @Inject
    private Citus citus;

    private volatile Reserve state = Reserve.NONE;
    private volatile @Nullable Run running;
    private volatile long seenFailures;
    private volatile boolean hasRefusedLately;
    private volatile boolean isRetired;
    private long runs;
    private long refusedAtRun = -REPORTED_RUNS;
    private long attemptedAtRun = -RUNS_PER_ATTEMPT;

    @Override
    public String name() {
        return "disk-reserve";
    }

    @Override
    public Duration pause() {
        return Duration.ofSeconds(settings.number(Setting.METRICS_INTERVAL_S));
    }

    boolean isSpent() {
        return state == Reserve.SPENT;
    }

    boolean hasRefusedLately() {
        return hasRefusedLately;
    }

    @Override
    public Runnable read(Pipeline pipeline) {
        Supplier<Reserve> stored = repository.state(pipeline);
        return () -> {
            adopt(stored.get());
            Run run = running;
            if (run != null && (citus.isDistributed() ? !isRetired : state == Reserve.HELD && FullDisk.failures() != seenFailures)) {
                run.repeat();
            }
        };
    }

    @Override
    public void run(Run run) {
        running = run;
        runs++;
        long failures = FullDisk.failures();
        if (isSpent()) {
            refusedAtRun = -REPORTED_RUNS;
        } else if (failures != seenFailures) {
            refusedAtRun = runs;
        }
        hasRefusedLately = runs - refusedAtRun < REPORTED_RUNS;
        try {
            tend(failures != seenFailures, settings.number(Setting.STORAGE_RESERVE_MB) * StorageJob.MEGABYTE);
            seenFailures = failures;
        } catch (RuntimeException e) {
            // another node works on the reserve, or a dump reads it
            if (DatabaseFailure.of(e) != DatabaseFailure.LOCKED) {
                throw e;
            }
        }
    }

    private void tend(boolean wasFull, long bytes) {
        Reserve before = state;
        if (citus.isDistributed()) {
            if (!isRetired) {
                adopt(transactions.call(() -> repository.retire(settings.flag(Setting.MIGRATE))));
                isRetired = true;
            }
        } else if (before == Reserve.NONE) {
            if (bytes > 0 && storage.fileBytes() >= bytes && runs - attemptedAtRun >= RUNS_PER_ATTEMPT) {
                fill(before, bytes);
            }
        } else if (bytes == 0) {
            change(before, repository::giveUp);
        } else if (before == Reserve.HELD) {
            // a crash or a failover empties it
            if (wasFull || (transactions.call(repository::isEmpty) && !fill(before, bytes))) {
                change(before, repository::spend);
                attemptedAtRun = runs;
            }
        } else if (runs - attemptedAtRun >= RUNS_PER_ATTEMPT_WHILE_SPENT && !fill(before, bytes)
                && transactions.call(repository::hasRoomInTables)) {
            change(before, repository::giveUp);
        }
    }

    /** Returns false if the disk has no room for it. */
    private boolean fill(Reserve before, long bytes) {
        try {
            change(before, () -> repository.isEmpty() || before != Reserve.HELD ? repository.fill(bytes) : before);
            return true;
        } catch (RuntimeException e) {
            if (DatabaseFailure.of(e) != DatabaseFailure.DISK_FULL) {
                throw e;
            }
            attemptedAtRun = runs;
            return false;
        }
    }

    /** Does nothing if another node was faster. */
    private void change(Reserve before, Supplier<Reserve> change) {
        adopt(transactions.call(() -> {
            Reserve stored = repository.lock();
            return stored == before ? change.get() : stored;
        }));
    }

    private synchronized void adopt(Reserve now) {
        if (isSpent() != (now == Reserve.SPENT)) {
            LOG.log(System.Logger.Level.WARNING, isSpent() ? "The database has room again"
                : "The disk of the database is full: new messages are refused (docs/storage.md)");
        }
        state = now;
    }
}
