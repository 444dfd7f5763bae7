package dev.lockstep.client.internal.consumer;

import dev.lockstep.step.Step;
import dev.lockstep.step.StepRefusedException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;

/** Warns once if a consumer drops other parts of a step with a duplicate push. A handler in the server would write them. */
@NullMarked
final class DroppedStepWarning {
    private static final int ACK_AND_PUSH = 2;

    private final AtomicBoolean hasWarned = new AtomicBoolean();
    private final System.Logger log;

    DroppedStepWarning(System.Logger log) {
        this.log = log;
    }

    /** Notes the refusal of a step that has the ack of its message. */
    void note(String subject, Step step, StepRefusedException refusal) {
        int parts = step.operations().size() + step.keys().size() + step.timers().size() + step.positions().size();
        if (refusal.reason() == StepRefusedException.Reason.DUPLICATE && parts > ACK_AND_PUSH && !hasWarned.getAndSet(true)) {
            log.log(System.Logger.Level.WARNING, "The step of " + subject + " has a duplicate push, so the"
                + " message is acked, and none of the step's other parts is written. That is right if the message was handled before."
                + " Otherwise give each push a transactionId that no other message's step uses, or push it outside the step."
                + " This consumer does not warn again. The server said: " + refusal.getMessage());
        }
    }
}
