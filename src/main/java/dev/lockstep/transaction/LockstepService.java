package dev.lockstep.transaction;

import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.contention.LockWaits;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.json.CallMemory;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.step.Jobs;
import dev.lockstep.step.Lockstep;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepResult;
import jakarta.annotation.Resource;
import jakarta.ejb.Local;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import jakarta.transaction.Status;
import jakarta.transaction.TransactionSynchronizationRegistry;
import java.util.List;
import java.util.function.Function;

/** Steps of Java code in the same server. A step joins the caller's transaction, or gets its own. */
@Stateless(name = "Lockstep")
@Local(Lockstep.class)
@TransactionAttribute(TransactionAttributeType.SUPPORTS)
public class LockstepService implements Lockstep {
    @Inject
    private LockWaits lockWaits;

    @Inject
    private StepService steps;
    @Inject
    private StepBatches batches;
    @Inject
    private JoinedSteps joined;
    @Inject
    private StepRules rules;
    @Inject
    private StepsAtCommit atCommit;
    @Inject
    private NoTransactionService outside;
    @Inject
    private DataSourceCheck dataSources;
    @Inject
    private Jobs jobs;
    @Resource(lookup = "java:comp/TransactionSynchronizationRegistry")
    private TransactionSynchronizationRegistry transaction;

    @Override
    public StepResult apply(Step step) {
        return check(step, this::apply);
    }

    @Override
    public void applyAtCommit(Step step) {
        check(step, call -> {
            if (transaction.getTransactionStatus() != Status.STATUS_ACTIVE) {
                return apply(call);
            }
            atCommit.add(call);
            return null;
        });
    }

    @Override
    public Jobs jobs() {
        return jobs;
    }

    private StepResult check(Step step, Function<StepCall, StepResult> then) {
        return CompletionCallback.isRunning(transaction.getTransactionStatus()) ? outside.call(() -> run(step, then)) : run(step, then);
    }

    private StepResult run(Step step, Function<StepCall, StepResult> then) {
        Caller caller = new Caller(step.tenant() == null ? Caller.DEFAULT_TENANT : step.tenant(), step.producer());
        boolean applied = false;
        try {
            StepResult result = Cell.of(caller.tenant()).call(() -> then.apply(checked(caller, step)));
            applied = true;
            return result;
        } catch (RuntimeException e) {
            throw transaction.getTransactionStatus() == Status.STATUS_NO_TRANSACTION ? StepFailures.failure(e) : StepFailures.ofJoined(e);
        } finally {
            if (!applied) {
                markForRollback();
            }
        }
    }

    private StepCall checked(Caller caller, Step step) {
        rules.requireValid(step);
        rules.requireNotPaused(step);
        StepCall call = StepCall.of(caller, step, null);
        if (call.mayWrite()) {
            dataSources.atCommit();
        }
        return call;
    }

    /** A step that joined a transaction is not repeated after a deadlock, because the caller's own work was undone too. */
    private StepResult apply(StepCall call) {
        return switch (transaction.getTransactionStatus()) {
            case Status.STATUS_NO_TRANSACTION -> commit(call);
            case Status.STATUS_MARKED_ROLLBACK -> throw new StepFailedException(ErrorCode.RETRY.wireName(),
                "the transaction that the step is to join is marked for rollback", true, false, null);
            case Status.STATUS_ROLLING_BACK, Status.STATUS_ROLLEDBACK, Status.STATUS_UNKNOWN ->
                throw new StepFailedException(ErrorCode.RETRY.wireName(), "the transaction that the step is to join has timed out or"
                    + " failed. If the step is to commit by itself, apply it in a REQUIRES_NEW method", true, false, null);
            default -> joined.run(List.of(call), () -> steps.apply(call));
        };
    }

    private StepResult commit(StepCall call) {
        try {
            return lockWaits.inCallersThread(() -> batches.commit(call)).result();
        } finally {
            // the batch may have popped large messages for HTTP callers, and only their threads release memory by themselves
            CallMemory.release();
        }
    }

    /** Not every server does this for an {@link Error}, and half a step must never be committed. */
    private void markForRollback() {
        if (transaction.getTransactionStatus() == Status.STATUS_ACTIVE) {
            transaction.setRollbackOnly();
        }
    }
}
