package dev.lockstep.transaction;

import dev.lockstep.kv.KvLimits;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.maintenance.Switches;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepRefusedException;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import org.jspecify.annotations.NullMarked;

/** What a step that Java code has built must pass before it is applied. */
@NullMarked
@ApplicationScoped
public class StepRules {
    @Inject
    private Settings settings;
    @Inject
    private Switches switches;

    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        // creates the bean in Lockstep's naming context; a handler calls it in that of its own deployment
    }

    /** Throws a {@link StepRefusedException} if the step is wrong or too large. */
    public void requireValid(Step step) {
        require(() -> StepParser.check(step, KvLimits.ofStep(settings)));
    }

    /** Throws a {@link StepRefusedException} if an operator has paused something that the step needs. */
    public void requireNotPaused(Step step) {
        require(() -> StepParser.requireNotPaused(step, switches));
    }

    private static void require(Runnable rule) {
        try {
            rule.run();
        } catch (Refusal e) {
            throw new StepRefusedException(e.code().wireName(), e.getMessage());
        }
    }
}
