package dev.lockstep.worker;

import dev.lockstep.platform.security.Caller;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepResult;
import org.jspecify.annotations.NullMarked;

/** What the context of a running handler does with steps. */
@NullMarked
public interface ContextSteps {
    void requireValid(Step step);

    StepResult applyNow(Caller caller, Step step);
}
