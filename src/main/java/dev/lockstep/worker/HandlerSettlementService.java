package dev.lockstep.worker;

import dev.lockstep.hold.HeldMessage;
import dev.lockstep.platform.json.CallMemory;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.step.StepResult;
import dev.lockstep.transaction.HandlerPart;
import dev.lockstep.transaction.Outcome;
import dev.lockstep.transaction.StepBatches;
import dev.lockstep.transaction.StepCall;
import dev.lockstep.transaction.StepRules;
import dev.lockstep.transaction.StepService;
import dev.lockstep.transaction.StepsAtCommit;
import dev.lockstep.worker.spi.WorkerEvent.Kind;
import jakarta.ejb.EJB;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Gives what handlers of both modes do to {@link StepService}, which joins the current transaction or opens one. */
@ApplicationScoped
public class HandlerSettlementService implements ContextSteps {
    @EJB
    private StepService steps;
    @Inject
    private StepBatches batches;
    @Inject
    private StepRules rules;
    @Inject
    private StepsAtCommit atCommit;

    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        // creates the bean in Lockstep's naming context; a handler calls it in that of its own deployment
    }

    @Override
    public void requireValid(Step step) {
        rules.requireValid(step);
    }

    /** Applies a step of keys while the handler runs. */
    @Override
    public StepResult applyNow(Caller caller, Step step) {
        rules.requireValid(step);
        rules.requireNotPaused(step);
        return steps.apply(StepCall.of(caller, step, null).with(HandlerPart.NOTHING));
    }

    /** Returns what completes the messages of a call in the current transaction, together with its step. */
    Runnable completion(HandlerCall call, Disposition disposition) {
        return atCommit.including(checked(call, call.output().step(), disposition, call.allHeld()));
    }

    /** Applies only the keys of a call's step, in a transaction that the caller rolls back. Returns what their refusal means. */
    Optional<Disposition> tryKeys(HandlerCall call) {
        Step keys = new Step();
        call.output().step().keys().forEach(keys::key);
        try {
            applyNow(call.caller(), keys);
            return Optional.empty();
        } catch (StepRefusedException e) {
            return Disposition.ofRefusal(e, keys);
        }
    }

    /**
     * Settles a message under its lease, with the handler's step if it has completed. Returns what became of the message.
     *
     * @throws StepRefusedException {@code REJECTED_ACK} if the lease is lost
     */
    Kind settle(HandlerCall call, Disposition disposition) {
        return settle(call, disposition, steps::applyWithPop);
    }

    /** The same outside a transaction. It shares its commit with the steps that come at the same time. */
    Kind settleAndCommit(HandlerCall call, Disposition disposition) {
        try {
            return settle(call, disposition, batches::commit);
        } finally {
            // the batch may have popped large messages for HTTP callers
            CallMemory.release();
        }
    }

    /**
     * Completes the messages of calls without a step in one commit, outside a transaction.
     *
     * @throws StepRefusedException {@code REJECTED_ACK} if any lease is lost
     */
    void ackAndCommit(List<HandlerCall> calls) {
        Step step = new Step();
        calls.forEach(call -> step.ack(call.held().ack()));
        try {
            batches.commit(StepCall.of(calls.get(0).caller(), step, null).with(HandlerPart.NOTHING));
        } finally {
            CallMemory.release();
        }
    }

    private Kind settle(HandlerCall call, Disposition disposition, Function<StepCall, Outcome> apply) {
        Ack ack = disposition.ack(call.held());
        Step step = disposition.keepsWork() ? call.output().step() : new Step();
        Optional<Duration> retryDelay = apply.apply(checked(call, step.ack(ack), disposition, List.of())).retryDelay();
        retryDelay.ifPresent(call::noteRetryDelay);
        if (ack.status() == Ack.Status.COMPLETED) {
            return Kind.SUCCEEDED;
        }
        if (ack.status() == Ack.Status.RETRY) {
            return Kind.ABANDONED;
        }
        return retryDelay.isPresent() ? Kind.RETRIED : Kind.DEAD_LETTERED;
    }

    /** @param held the messages that are completed without an ack */
    private StepCall checked(HandlerCall call, Step step, Disposition disposition, List<HeldMessage> held) {
        rules.requireNotPaused(step);
        return StepCall.of(call.caller(), step, call.output().trace()).with(new HandlerPart(held,
            disposition.action() == Disposition.Action.ARCHIVE ? call.allHeld() : List.of(),
            disposition.keepsWork() ? call.output().writes() : List.of(), disposition.detail()));
    }
}
