package dev.lockstep.append;

import dev.lockstep.message.DelayedMessage;
import dev.lockstep.message.DelayedMessageRepository;
import dev.lockstep.message.DelayedMessageRepository.Upcoming;
import dev.lockstep.platform.OwnThreads;
import dev.lockstep.platform.batch.Lanes;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.job.ClockedJob;
import dev.lockstep.platform.job.PeriodicJob.Run;
import dev.lockstep.platform.job.Polled;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Appends the delayed messages that are due, and runs again when the next one is. A partition that fails is left alone for a moment. */
@NullMarked
@ApplicationScoped
public class DelayedMessageJob implements ClockedJob, Polled, DueMessages.Source<Upcoming> {
    private static final long MAX_PAUSE_MILLIS = 60_000;
    private static final long RETRY_MILLIS = 2000;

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
        runWithin(added.left());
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
        DueMessages.appendAll(this, run, new SideBySide<>(lanes, threads, Upcoming::partitionId, Upcoming::messages));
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
        untilNextMillis = first.isEmpty() ? MAX_PAUSE_MILLIS : Math.max(0, first.get(0).millis());
        return List.copyOf(first.stream().filter(one -> one.millis() <= 0).collect(Collectors.groupingBy(Upcoming::tenant)).values());
    }

    @Override
    public boolean append(List<Upcoming> due) {
        transactions.retry(() -> service.append(due.get(0).tenant(), due.stream().map(Upcoming::name).toList()));
        return true;
    }

    @Override
    public void setAside(List<Upcoming> due, RuntimeException failure, Run run) {
        skippedUntil.put(due.get(0).partitionId(), after(RETRY_MILLIS));
        if (DatabaseFailure.of(failure) != DatabaseFailure.LOCKED) {
            run.failed("delayed messages of queue " + due.get(0).name().queue() + " could not be stored", failure);
        }
    }
}
