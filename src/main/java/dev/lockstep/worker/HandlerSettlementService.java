package dev.lockstep.worker;

import dev.lockstep.delivery.HeldMessage;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepResult;
import dev.lockstep.transaction.HandlerPart;
import dev.lockstep.transaction.StepCall;
import dev.lockstep.transaction.StepRules;
import dev.lockstep.transaction.StepService;
import dev.lockstep.worker.spi.WorkerEvent.Kind;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Gives what handlers of both modes do to {@link StepService}, which joins the current transaction or opens one. */
@ApplicationScoped
public class HandlerSettlementService {
    @Inject
    private StepService steps;
    @Inject
    private StepRules rules;

    void requireValid(Step step) {
        rules.requireValid(step);
    }

    /** Applies a step of keys while the handler runs. */
    StepResult applyNow(Caller caller, Step step) {
        rules.requireValid(step);
        rules.requireNotPaused(step);
        return steps.apply(StepCall.of(caller, step, null).with(HandlerPart.NOTHING));
    }

    /** Completes the message that the current transaction holds, with the handler's step. */
    void complete(HandlerCall call, Disposition disposition) {
        apply(call, disposition, call.output().step(), call.held());
    }

    /**
     * Settles a message under its lease, with the handler's step if it has completed. Returns what became of the message.
     *
     * @throws StepRefusedException {@code REJECTED_ACK} if the lease is lost
     */
    Kind settle(HandlerCall call, Disposition disposition) {
        Ack ack = disposition.ack(call.held());
        Step step = disposition.keepsWork() ? call.output().step() : new Step();
        boolean retried = apply(call, disposition, step.ack(ack), null).retried();
        if (ack.status() == Ack.Status.COMPLETED) {
            return Kind.SUCCEEDED;
        }
        return retried ? Kind.RETRIED : Kind.DEAD_LETTERED;
    }

    private StepService.Outcome apply(HandlerCall call, Disposition disposition, Step step, HeldMessage held) {
        rules.requireNotPaused(step);
        HandlerPart part = new HandlerPart(held, disposition.action() == Disposition.Action.ARCHIVE ? call.held() : null,
            disposition.keepsWork() ? call.output().writes() : List.of(), disposition.detail());
        return steps.applyWithPop(StepCall.of(call.caller(), step, call.output().trace()).with(part));
    }
}
