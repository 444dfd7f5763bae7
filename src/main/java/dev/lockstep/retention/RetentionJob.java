package dev.lockstep.retention;

import dev.lockstep.message.RetentionDueRepository;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.retention.RetentionService.Deleted;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Deletes old messages until none is left, in small transactions. If one fails, it handles the partitions one by one, each in smaller and
 * smaller steps, and skips a row that cannot be deleted.
 */
@ApplicationScoped
public class RetentionJob implements PeriodicJob {
    private static final int MAX_PARTITIONS = 200;
    /** With more of them it is not the rows' fault, and the partition is postponed. */
    private static final int MAX_BAD_ROWS = 10;
    private static final long SEARCH_NANOS = TimeUnit.MINUTES.toNanos(10);

    @Inject
    private RetentionDueRepository checks;

    @Inject
    private RetentionService service;
    @Inject
    private RetentionRepository repository;
    @Inject
    private Transactions transactions;
    @Inject
    private Settings settings;

    private int partitions = MAX_PARTITIONS;
    private long searchedAt = System.nanoTime() - SEARCH_NANOS;

    @Override
    public String name() {
        return "retention";
    }

    @Override
    public Duration pause() {
        return Duration.ofMillis(settings.number(Setting.RETENTION_INTERVAL_MS));
    }

    @Override
    public void run(Run run) {
        addMissing(run);
        int messages = (int) settings.number(Setting.RETENTION_BATCH_SIZE);
        boolean more = true;
        while (more && run.continues()) {
            more = deleteSome(messages, run);
        }
    }

    private void addMissing(Run run) {
        if (System.nanoTime() - searchedAt < SEARCH_NANOS) {
            return;
        }
        try {
            transactions.call(repository::addMissing);
            searchedAt = System.nanoTime();
        } catch (RuntimeException e) {
            DatabaseFailure.rethrowOutage(e);
            searchedAt = System.nanoTime();
            run.failed("partitions that are missing in the list could not be added", e);
        }
    }

    /** Returns whether there may be more. */
    private boolean deleteSome(int messages, Run run) {
        try {
            Deleted deleted = transactions.retry(() -> service.deleteSome(partitions, messages));
            deleted.inUse().forEach(partition -> deleteFrom(partition, messages, run));
            // if the first partitions use up the limit, locking the others was a waste
            partitions = deleted.messages() >= messages ? Math.max(1, partitions / 4) : Math.min(MAX_PARTITIONS, partitions * 2);
            return deleted.partitions() > 0;
        } catch (RuntimeException e) {
            DatabaseFailure.rethrowOutage(e);
            boolean done = false;
            for (long partition : transactions.call(() -> repository.due(MAX_PARTITIONS))) {
                done |= deleteFrom(partition, messages, run);
            }
            return done;
        }
    }

    /** Returns whether the partition is done or postponed; otherwise the next search would find it again at once. */
    private boolean deleteFrom(long partition, int messages, Run run) {
        int step = messages;
        int badRows = 0;
        try {
            while (step > 0 && run.continues()) {
                try {
                    int limit = step;
                    step = transactions.retry(() -> service.deleteFrom(partition, limit)) < limit ? 0 : step;
                } catch (RuntimeException e) {
                    if (DatabaseFailure.of(e) != DatabaseFailure.NONE) {
                        throw e;
                    }
                    if (step > 1) {
                        step = Math.max(1, step / 10);
                    } else if (badRows++ < MAX_BAD_ROWS && service.skipFirst(partition) > 0) {
                        run.failed("a message of partition " + partition + " stays in the table", e);
                        step = messages;
                    } else {
                        throw e;
                    }
                }
            }
            return true;
        } catch (RuntimeException e) {
            run.failed("partition " + partition + " is postponed", e);
            return transactions.call(() -> checks.postpone(partition)) > 0;
        }
    }
}
