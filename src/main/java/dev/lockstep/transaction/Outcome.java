package dev.lockstep.transaction;

import dev.lockstep.claim.Delivery;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.step.StepResult;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of a step.
 *
 * @param id created for this step; null if it is refused
 * @param result null if the step is refused
 * @param next what the pop of the step claimed; null if the step has none, or is refused
 * @param refused null if the step is applied
 * @param retryDelay how long a message waits that has failed and is delivered again; empty if there is none
 * @param warnings for the step's caller
 */
@NullMarked
public record Outcome(@Nullable UUID id, @Nullable StepResult result, @Nullable Delivery next, @Nullable StepRefusedException refused,
        Optional<Duration> retryDelay, List<String> warnings) {
    Outcome(@Nullable UUID id, @Nullable StepResult result, @Nullable Delivery next, @Nullable StepRefusedException refused) {
        this(id, result, next, refused, Optional.empty(), List.of());
    }

    Outcome with(Delivery popped) {
        return new Outcome(id, result, popped, refused, retryDelay, warnings);
    }

    /** Throws the refusal, or gives the warnings. So it is for the thread of the step's caller, not for that of a batch. */
    Outcome tell() {
        if (refused != null) {
            throw refused;
        }
        warnings.forEach(Warnings::addOrLog);
        return this;
    }
}
