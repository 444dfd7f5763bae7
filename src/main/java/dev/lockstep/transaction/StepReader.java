package dev.lockstep.transaction;

import dev.lockstep.kv.KvLimits;
import dev.lockstep.message.PartitionRights;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.idempotency.IdempotencyKey;
import dev.lockstep.platform.idempotency.IdempotentCalls;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.maintenance.Switches;
import dev.lockstep.platform.security.CallRights;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.Right;
import dev.lockstep.platform.trace.TraceContext;
import dev.lockstep.pop.StepPop;
import dev.lockstep.step.Step;
import dev.lockstep.timer.AfterWarnings;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads a step of an HTTP request, and checks that its caller may apply it now. */
@NullMarked
@ApplicationScoped
public class StepReader {
    @Inject
    private CurrentCaller caller;
    @Inject
    private Settings settings;
    @Inject
    private Switches switches;
    @Inject
    private IdempotentCalls calls;
    @Inject
    private AfterWarnings afterWarnings;
    @Inject
    private PartitionRights partitionRights;

    /** The pop of the returned call, if it has one, is not prepared yet. */
    StepCall read(JsonValue root, @Nullable IdempotencyKey key, @Nullable TraceContext trace) {
        Step step = StepParser.parse(root, KvLimits.ofStep(settings));
        JsonValue asked = root.fieldOrNull("pop");
        StepCall call = StepCall.of(caller.get(), step, trace).with(key);
        StepCall allowed = permitted(asked == null ? call : call.with(StepPop.parse(asked, settings)));
        calls.check(key, () -> StepParser.requireNotPaused(step, switches));
        afterWarnings.add(call.tenant(), step);
        return allowed;
    }

    /** Requires the right for each part of the step, and for its pop. */
    private StepCall permitted(StepCall call) {
        CallRights rights = caller.rights();
        if (!rights.isRestricted()) {
            return call;
        }
        rights.requireParts(call.step());
        if (call.pop() != null) {
            rights.require(Right.CONSUME, call.pop().target().queue());
        }
        partitionRights.requireForAcks(call.acks());
        return call.with(rights);
    }
}
