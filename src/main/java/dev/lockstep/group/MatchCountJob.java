package dev.lockstep.group;

import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.job.Pace;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.platform.wake.PartitionsReady;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Keeps the lag of filtered groups exact. A message that it has not judged yet counts as a match. */
@NullMarked
@ApplicationScoped
public class MatchCountJob implements PeriodicJob {
    private static final Duration PAUSE = Duration.ofSeconds(1);
    private static final Duration WITHOUT_FILTERS = Duration.ofSeconds(30);
    private static final long TURN_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** A pop soon ends, but a handler's transaction may take long. So a turn comes back to busy partitions only a few times. */
    private static final int MAX_RETURNS = 10;
    private static final long BUSY_NANOS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long PAUSES_OF_SWEEP = 50;

    @Inject
    private MatchCountRepository counts;
    @Inject
    private Transactions transactions;

    private final PendingFilterScans pendingScans = new PendingFilterScans();
    private final Pace sweeps = new Pace(System::nanoTime);
    private volatile boolean hasFilters = true;
    private volatile @Nullable Run latest;

    @Override
    public String name() {
        return "filter-matches";
    }

    @Override
    public Duration pause() {
        return hasFilters ? PAUSE : WITHOUT_FILTERS;
    }

    /** A filtered group is in use. */
    public void wake() {
        Run run = latest;
        if (!hasFilters && run != null) {
            run.repeat();
        }
    }

    void changed(@Observes PartitionsReady ready) {
        pendingScans.add(ready.queueId(), ready.partitionIds());
    }

    @Override
    public void run(Run run) {
        latest = run;
        Map<Long, String> filtered = transactions.call(counts::filteredQueues);
        hasFilters = !filtered.isEmpty();
        PendingFilterScans.Places places = pendingScans.take(filtered, System.nanoTime(), sweeps.hasRested(PAUSES_OF_SWEEP));
        if (!places.queueIds().isEmpty()) {
            sweeps.run(() -> scan(places));
        } else if (!places.partitionIds().isEmpty()) {
            scan(places);
        }
    }

    private void scan(PendingFilterScans.Places places) {
        boolean isDone = false;
        try {
            List<FilteredPartition> outdated = transactions.call(() -> counts.outdated(places));
            pendingScans.add(new PendingFilterScans.Places(Set.of(), judge(outdated)));
            isDone = outdated.size() < MatchCountRepository.MAX_PARTITIONS;
        } finally {
            if (!isDone) {
                pendingScans.add(places);
            }
        }
    }

    /**
     * Judges what is new, for about a second at most. Null stands for all queues. Must not be called inside a transaction.
     *
     * @return false if some messages may still have no verdict
     */
    public boolean catchUp(UUID tenant, @Nullable String queue) {
        List<FilteredPartition> outdated = transactions.call(() -> counts.outdated(tenant, queue));
        return judge(outdated).isEmpty() && outdated.size() < MatchCountRepository.MAX_PARTITIONS;
    }

    /** Returns the partitions that are left over. */
    private Set<Long> judge(List<FilteredPartition> partitions) {
        Deque<FilteredPartition> outdated = new ArrayDeque<>(partitions);
        Set<Long> left = new HashSet<>();
        long start = System.nanoTime();
        int returns = 0;
        while (!outdated.isEmpty() && System.nanoTime() - start < TURN_NANOS) {
            FilteredPartition next = outdated.remove();
            MatchCountRepository.Progress progress = transactions.call(() -> counts.recordNext(next));
            if (progress == MatchCountRepository.Progress.UNFINISHED) {
                outdated.add(next);
            } else if (progress == MatchCountRepository.Progress.BUSY && returns++ < MAX_RETURNS) {
                LockSupport.parkNanos(BUSY_NANOS);
                outdated.add(next);
            } else if (progress == MatchCountRepository.Progress.BUSY) {
                left.add(next.partitionId());
            }
        }
        outdated.forEach(place -> left.add(place.partitionId()));
        return left;
    }
}
