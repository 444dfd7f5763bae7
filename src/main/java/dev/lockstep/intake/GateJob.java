package dev.lockstep.intake;

import dev.lockstep.append.FullQueues;
import dev.lockstep.intake.GateRepository.Gates;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.platform.job.PeriodicJob.Run;
import dev.lockstep.platform.job.Polled;
import dev.lockstep.queue.BacklogBound;
import dev.lockstep.storage.Storage;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/** Tells the function {@code push} which queues are full, and whether the storage is. It asks those who tell the pushes over HTTP. */
@NullMarked
@ApplicationScoped
public class GateJob implements PeriodicJob, Polled {
    /** Counting many queues takes long. The pause until the next count is so many times as long. */
    private static final int PAUSES_IN_USE = 5;
    private static final int PAUSES_UNUSED = 100;

    @Inject
    private GateRepository repository;
    @Inject
    private FullQueues full;
    @Inject
    private Storage storage;
    @Inject
    private IntakeJob intake;
    @Inject
    private SqlLimits limits;
    @Inject
    private Transactions transactions;

    private volatile Gates gates = new Gates(List.of(), List.of());
    private Map<Long, String> fullQueues = Map.of();
    private long countedAt = System.nanoTime();
    private long countNanos;
    private boolean hasSetLimits;

    @Override
    public String name() {
        return "intake-gates";
    }

    @Override
    public Duration pause() {
        return Duration.ofMillis(500);
    }

    @Override
    public Runnable read(Pipeline pipeline) {
        Supplier<Gates> read = repository.read(pipeline);
        return () -> gates = read.get();
    }

    @Override
    public void run(Run run) {
        if (!hasSetLimits) {
            limits.publish();
            hasSetLimits = true;
        }
        Gates known = gates;
        if (System.nanoTime() - countedAt >= countNanos * (intake.isUsed() ? PAUSES_IN_USE : PAUSES_UNUSED)) {
            count(known.bounds(), run);
        }
        Map<Long, String> closed = new HashMap<>(fullQueues);
        storage.refusal().ifPresent(why -> closed.put(GateRepository.STORAGE, why));
        if (run.continues() && !closed.keySet().equals(Set.copyOf(known.refused()))) {
            transactions.run(() -> repository.set(closed, known.refused().stream().filter(id -> !closed.containsKey(id)).toList()));
        }
    }

    private void count(List<BacklogBound> bounds, Run run) {
        long start = System.nanoTime();
        Map<Long, String> found = new HashMap<>();
        bounds.stream().takeWhile(_ -> run.continues()).forEach(bound ->
            transactions.call(() -> full.refusal(bound)).ifPresent(refusal -> found.put(bound.queueId(), refusal.getMessage())));
        fullQueues = found;
        countedAt = System.nanoTime();
        countNanos = countedAt - start;
    }
}
