package dev.lockstep.backlog;

import dev.lockstep.backlog.UnfinishedRepository.Scope;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.job.Pace;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.platform.wake.NotificationListener;
import dev.lockstep.platform.wake.PartitionsReady;
import dev.lockstep.platform.wake.ReadyPartitions;
import dev.lockstep.platform.wake.RemotePartitionsReady;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers the unfinished partitions of the large queues that this node counts or peeks at. Commits report new ones. This job drops
 * those that have been finished, and now and then looks at all partitions for what nobody has reported.
 *
 * <p>An empty result means that the caller has to look at all partitions. Must not be called inside a transaction.
 */
@NullMarked
@ApplicationScoped
public class UnfinishedPartitions implements PeriodicJob {
    private static final int MAX_IDS = 50_000;
    private static final long UNUSED_NANOS = TimeUnit.MINUTES.toNanos(15);
    /** How many times as long as a look the pause behind it is, if only one queue is watched. */
    private static final long PAUSES_OF_LOOK = 100;
    private static final long PAUSES_WITHOUT_NOTIFICATIONS = 20;
    private static final long MIN_PAUSES = 10;
    private static final long PAUSES_OF_PRUNING = 20;

    @Inject
    private UnfinishedRepository repository;
    @Inject
    private Transactions transactions;
    @Inject
    private NotificationListener notifications;

    private final Map<Scope, Watch> watches = new ConcurrentHashMap<>();

    /** Returns the partitions that the default group may not have finished. */
    public Optional<List<Long>> ofDefaultGroup(UUID tenant, String queue) {
        List<Long> watched = watches.keySet().stream().filter(scope -> !scope.isOfAllGroups()).map(Scope::queueId).toList();
        return transactions.prepare(() -> repository.findLarge(tenant, queue, watched)).flatMap(id -> of(new Scope(id, false)));
    }

    /** Returns the partitions that some group may not have finished. */
    Optional<List<Long>> ofAllGroups(long queueId) {
        return of(new Scope(queueId, true));
    }

    private Optional<List<Long>> of(Scope scope) {
        return watches.computeIfAbsent(scope, Watch::new).use();
    }

    void changed(@Observes PartitionsReady event) {
        report(event.queueId(), event.partitionIds());
    }

    void changedElsewhere(@Observes RemotePartitionsReady event) {
        report(event.queueId(), event.partitionIds());
    }

    private void report(long queueId, List<Long> partitionIds) {
        for (Watch watch : watches.values()) {
            if (watch.scope.queueId() == queueId) {
                watch.partitions.report(partitionIds);
                if (partitionIds.contains(ReadyPartitions.OTHERS)) {
                    watch.isLookOwed = true;
                }
            }
        }
    }

    @Override
    public String name() {
        return "unfinished-partitions";
    }

    @Override
    public Duration pause() {
        return Duration.ofSeconds(1);
    }

    @Override
    public void run(Run run) {
        watches.values().removeIf(watch -> System.nanoTime() - watch.usedAt > UNUSED_NANOS);
        watches.values().stream().takeWhile(_ -> run.continues()).forEach(Watch::tend);
    }

    private final class Watch {
        private final Scope scope;
        private final WatchedPartitions partitions = new WatchedPartitions(MAX_IDS);
        private final Pace fullLooks = new Pace(System::nanoTime);
        private final Pace prunings = new Pace(System::nanoTime);
        private volatile long usedAt = System.nanoTime();
        private volatile boolean hasLooked;
        private volatile boolean isLookOwed;
        private int knownGaps;

        Watch(Scope scope) {
            this.scope = scope;
        }

        Optional<List<Long>> use() {
            usedAt = System.nanoTime();
            if (!hasLooked) {
                lookOnce();
            }
            return partitions.ids();
        }

        private synchronized void lookOnce() {
            if (!hasLooked) {
                lookAtAll();
            }
        }

        synchronized void tend() {
            long pauses = notifications.isWorking() ? PAUSES_OF_LOOK * watches.size() : PAUSES_WITHOUT_NOTIFICATIONS;
            boolean isDue = fullLooks.hasRested(pauses) && fullLooks.hasRestedFromLastRun(MIN_PAUSES);
            if (isDue || isLookOwed || knownGaps != notifications.gaps()) {
                lookAtAll();
            } else if (prunings.hasRested(PAUSES_OF_PRUNING)) {
                prunings.run(() -> partitions.prune(ids -> transactions.prepare(() -> repository.findAmong(scope, ids))));
            }
        }

        private void lookAtAll() {
            isLookOwed = false;
            knownGaps = notifications.gaps();
            try {
                fullLooks.run(() -> partitions.renew(() -> transactions.prepare(() -> repository.find(scope, MAX_IDS + 1))));
            } finally {
                hasLooked = true;
            }
        }
    }
}
