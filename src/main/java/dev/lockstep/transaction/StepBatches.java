package dev.lockstep.transaction;

import dev.lockstep.platform.batch.BatchCommitter;
import dev.lockstep.platform.batch.Lanes;
import dev.lockstep.platform.contention.LockWait;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.idempotency.IdempotentCalls;
import dev.lockstep.push.KnownPartitions;
import dev.lockstep.step.StepRefusedException;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * Commits small steps in batches. A step whose cursors or partitions are locked or new gets its own transaction, so it delays no other.
 * A batch waits 50 ms for a locked key or timer; after that each step gets its own transaction.
 */
@ApplicationScoped
public class StepBatches {
    private static final System.Logger LOG = System.getLogger(StepBatches.class.getName());

    private BatchCommitter<StepGroup, List<Optional<Outcome>>> batches;
    private BatchCommitter<StepGroup, List<Optional<Outcome>>> patientBatches;

    @Inject
    private Lanes lanes;
    @Inject
    private StepService steps;
    @Inject
    private KnownPartitions known;
    @Inject
    private IdempotentCalls calls;
    @Inject
    private Transactions transactions;
    @Inject
    private StepHistoryRepository history;

    @PostConstruct
    void start() {
        batches = new BatchCommitter<>(this::applyBatch, lanes, StepGroup.MAX_WEIGHT);
        patientBatches = new BatchCommitter<>(this::applyBatch, lanes, StepGroup.MAX_WEIGHT);
    }

    /**
     * Applies a step and commits it. Must not be called inside a transaction.
     *
     * @throws StepRefusedException as {@link StepService#apply} does
     */
    public Outcome commit(StepCall call) {
        try {
            return LockWait.inLine(call.footprint(), () -> commitInTurn(call));
        } catch (StepRefusedException e) {
            if (history.isOn()) {
                record(call, e);
            }
            throw e;
        }
    }

    private Outcome commitInTurn(StepCall call) {
        StepGroup group = new StepGroup();
        Optional<Outcome> outcome = fitsBatch(call) && group.add(call) ? inBatch(group).getFirst() : Optional.empty();
        return outcome.isPresent() ? outcome.get().tell() : commitAlone(call);
    }

    /** Whether the step is small, and its partitions probably exist. */
    boolean fitsBatch(StepCall call) {
        return call.fitsBatch() && known.holdsAllOf(call.tenant(), call.messages());
    }

    /** Returns an outcome for each step. It is empty if the step needs a transaction of its own; then nothing of it is written. */
    List<Optional<Outcome>> commitTogether(StepGroup group) {
        List<Optional<Outcome>> outcomes = group.calls().isEmpty() ? List.of() : inBatch(group);
        for (int i = 0; i < outcomes.size() && history.isOn(); i++) {
            StepCall call = group.calls().get(i);
            outcomes.get(i).map(Outcome::refused).ifPresent(why -> record(call, why));
        }
        return outcomes;
    }

    private List<Optional<Outcome>> inBatch(StepGroup group) {
        return (group.isPatient() ? patientBatches : batches).commit(group)
            .orElseGet(() -> Collections.nCopies(group.calls().size(), Optional.empty()));
    }

    /** The transaction of the step has rolled back, so this needs another. */
    private void record(StepCall refused, StepRefusedException why) {
        try {
            transactions.call(() -> {
                history.addRefused(refused, why);
                return null;
            });
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.WARNING, "a refused step was not recorded: {0}", e.toString());
        }
    }

    /** A group of which no step was decided counts as not answered. */
    private List<Optional<List<Optional<Outcome>>>> applyBatch(List<StepGroup> groups) {
        Iterator<Optional<Outcome>> outcomes =
            calls.commitTogether(groups.stream().flatMap(group -> group.calls().stream()).toList(), steps::applyBatch).iterator();
        return groups.stream().map(group -> Optional.of(group.calls().stream().map(_ -> outcomes.next()).toList())
            .filter(own -> own.stream().anyMatch(Optional::isPresent))).toList();
    }

    private Outcome commitAlone(StepCall call) {
        Outcome outcome = calls.commit(call, () -> steps.applyWithPop(call));
        known.add(call.tenant(), call.messages());
        return outcome;
    }
}
