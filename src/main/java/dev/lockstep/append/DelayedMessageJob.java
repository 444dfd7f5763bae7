package dev.lockstep.append;

import dev.lockstep.message.DelayedMessage;
import dev.lockstep.message.DelayedMessageRepository;
import dev.lockstep.message.DelayedMessageRepository.Upcoming;
import dev.lockstep.message.PartitionName;
import dev.lockstep.platform.OwnThreads;
import dev.lockstep.platform.batch.Lanes;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.job.ClockedJob;
import dev.lockstep.platform.job.PeriodicJob.Run;
import dev.lockstep.platform.job.Polled;
import dev.lockstep.platform.json.BackgroundMemory;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Appends the delayed messages that are due, and runs again when the next one is. A partition that fails is left alone for a moment. */
@NullMarked
@ApplicationScoped
public class DelayedMessageJob implements ClockedJob, Polled, DueMessages.Source<Upcoming>, Campaigns.Backlog<Upcoming> {
    private static final long MAX_PAUSE_MILLIS = 60_000;
    private static final long RETRY_MILLIS = 2000;
    /** The limit of a search that excludes the queues with a campaign. */
    private static final int MAX_PARTITIONS_PER_SEARCH = 10_000;
    /** Searches overlap by the time that a statement may take. A slower commit reports its delay in its event. */
    private static final Duration SEARCH_OVERLAP = Duration.ofMillis(100);

    @Inject
    private DelayedMessageService service;
    @Inject
    private DelayedMessageRepository repository;
    @Inject
    private Transactions transactions;
    @Inject
    private Lanes lanes;
    @Inject
    private OwnThreads threads;

    /** Instants are of {@link System#nanoTime()}. */
    private final Map<Long, Long> skippedUntil = new ConcurrentHashMap<>();
    private final Campaigns<Upcoming> campaigns = new Campaigns<>(this, System::nanoTime);
    private volatile long pauseMillis = RETRY_MILLIS;
    private volatile long untilNextMillis;
    private volatile @Nullable Run latest;

    @Override
    public String name() {
        return "delayed-messages";
    }

    @Override
    public Duration pause() {
        return Duration.ofMillis(pauseMillis);
    }

    void follow(@Observes DelayedMessage.Added added) {
        Duration left = added.left();
        if (left.isNegative()) {
            campaigns.lookBack(left.negated());
        }
        runWithin(left);
    }

    /** Finds the messages of other nodes, which may have died since. */
    @Override
    public Runnable read(Pipeline pipeline) {
        Rows<Upcoming> first = repository.first(pipeline, 1, List.copyOf(skippedUntil.keySet()));
        return () -> first.first().ifPresent(next -> runWithin(Duration.ofMillis(next.millis())));
    }

    private void runWithin(Duration time) {
        Run run = latest;
        if (run != null) {
            run.repeatWithin(time);
        }
    }

    @Override
    public void run(Run run) {
        latest = run;
        pauseMillis = RETRY_MILLIS; // if this run fails
        DueMessages.appendAll(this, run, new SideBySide<>(lanes, threads, Upcoming::partitionId, Upcoming::messages), campaigns);
        pauseMillis = Math.min(untilNextMillis, skippedUntil.isEmpty() ? MAX_PAUSE_MILLIS : RETRY_MILLIS);
    }

    private static long after(long millis) {
        return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
    }

    @Override
    public List<List<Upcoming>> due() {
        skippedUntil.values().removeIf(until -> until - System.nanoTime() <= 0);
        List<Upcoming> first = transactions.call(() -> repository.runAlone(pipeline ->
            repository.first(pipeline, DelayedMessageRepository.MAX_MESSAGES, List.copyOf(skippedUntil.keySet())))).list();
        untilNextMillis = first.isEmpty() ? MAX_PAUSE_MILLIS : Math.max(0, first.getFirst().millis());
        return List.copyOf(first.stream().filter(one -> one.millis() <= 0).collect(Collectors.groupingBy(Upcoming::tenant)).values());
    }

    @Override
    public Object queueOf(Upcoming due) {
        return due.queueId();
    }

    @Override
    public int messagesOf(Upcoming due) {
        return due.messages();
    }

    @Override
    public Campaigns.Page<Upcoming> dueBeside(List<Upcoming> excluded, Optional<Instant> from) {
        return transactions.call(() -> {
            Instant settled = repository.now().minus(SEARCH_OVERLAP);
            List<Long> queueIds = excluded.stream().map(Upcoming::queueId).toList();
            List<Upcoming> due = repository.dueExcluding(from.orElse(Instant.EPOCH), queueIds, MAX_PARTITIONS_PER_SEARCH);
            Instant next = due.stream().findFirst().map(Upcoming::dueAt).filter(settled::isAfter).orElse(settled);
            return new Campaigns.Page<>(divide(due), next);
        });
    }

    /** Divides partitions into batches of one tenant each. A partition is in as many of them as it takes to append its messages. */
    static List<List<Upcoming>> divide(List<Upcoming> due) {
        List<List<Upcoming>> batches = new ArrayList<>();
        for (List<Upcoming> ofTenant : due.stream().collect(Collectors.groupingBy(Upcoming::tenant)).values()) {
            Deque<Upcoming> left = new ArrayDeque<>(ofTenant);
            while (!left.isEmpty()) {
                int partitions = Math.min(left.size(), DelayedMessageRepository.MAX_MESSAGES);
                int share = DelayedMessageRepository.messagesPerPartition(partitions);
                List<Upcoming> batch = new ArrayList<>();
                while (batch.size() < partitions) {
                    Upcoming one = left.remove();
                    batch.add(one.with(Math.min(share, one.messages())));
                    if (one.messages() > share) {
                        left.add(one.with(one.messages() - share));
                    }
                }
                batches.add(batch);
            }
        }
        batches.sort(Comparator.comparing(batch -> batch.getFirst().dueAt()));
        return batches;
    }

    @Override
    public boolean append(List<Upcoming> due) {
        List<PartitionName> names = due.stream().filter(one -> !skippedUntil.containsKey(one.partitionId())).map(Upcoming::name).toList();
        if (!names.isEmpty()) {
            BackgroundMemory.forJob(memory -> transactions.retry(() -> service.append(due.getFirst().tenant(), names, memory)));
        }
        return true;
    }

    @Override
    public void setAside(List<Upcoming> due, RuntimeException failure, Run run) {
        skippedUntil.put(due.getFirst().partitionId(), after(RETRY_MILLIS));
        if (DatabaseFailure.of(failure) != DatabaseFailure.LOCKED) {
            run.failed("delayed messages of queue " + due.getFirst().name().queue() + " could not be stored", failure);
        }
    }
}
