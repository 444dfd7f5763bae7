package dev.lockstep.transaction;

import dev.lockstep.platform.batch.BatchCommitter;
import dev.lockstep.platform.batch.Lanes;
import dev.lockstep.platform.contention.LockWait;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.idempotency.IdempotentCalls;
import dev.lockstep.pop.PopCall;
import dev.lockstep.push.KnownPartitions;
import dev.lockstep.step.StepRefusedException;
import jakarta.annotation.PostConstruct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/**
 * Commits small steps in batches. A step whose cursors or partitions are locked or new gets its own transaction, so it delays no other.
 * A batch waits 50 ms for a locked key or timer; after that each step gets its own transaction.
 */
@ApplicationScoped
public class StepBatches {
    private static final System.Logger LOG = System.getLogger(StepBatches.class.getName());

    private BatchCommitter<StepCall, Outcome> batches;
    private BatchCommitter<StepCall, Outcome> patientBatches;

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
        batches = new BatchCommitter<>(this::applyBatch, lanes, PopCall.MAX_MESSAGES_OF_BATCH);
        patientBatches = new BatchCommitter<>(this::applyBatch, lanes, PopCall.MAX_MESSAGES_OF_BATCH);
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
        Optional<Outcome> outcome = call.fitsBatch() && known.holdsAllOf(call.tenant(), call.messages())
            ? (call.isPatient() ? patientBatches : batches).commit(call) : Optional.empty();
        return outcome.isPresent() ? outcome.get().tell() : commitAlone(call);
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

    private List<Optional<Outcome>> applyBatch(List<StepCall> together) {
        return calls.commitTogether(together, steps::applyBatch);
    }

    private Outcome commitAlone(StepCall call) {
        Outcome outcome = calls.commit(call, () -> steps.applyWithPop(call));
        known.add(call.tenant(), call.messages());
        return outcome;
    }
}
