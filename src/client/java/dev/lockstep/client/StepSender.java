package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import java.lang.System.Logger.Level;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Sends the steps of a consumer. */
@NullMarked
record StepSender(ConsumerContext context) {
    /** Failures that the step itself may cause, on the server or on a gateway. Waiting could block the partition for ever. */
    private static final Set<String> FAULTS_OF_STEP = Set.of("internal", "http_400", "http_403", "http_413", "http_500");
    /** Refusals that are no fault of the message. */
    private static final Set<String> PASSING = Set.of("kv_disabled", "timers_disabled", "queue_full", "http_401", "body_too_slow");

    /** @param next how many messages the step pops, unless the consumer takes no more */
    Submission submission(Calls calls, Step step, int next, @Nullable String traceparent) {
        ObjectNode body = StepJson.body(step);
        if (context.subscription().group().isEmpty()) {
            // without an explicit group, the server warns of a missing one whenever a lease is lost
            StepJson.stream(body.path("operations")).filter(part -> part.path("type").asText().equals("ack") && !part.has("consumerGroup"))
                .forEach(ack -> ((ObjectNode) ack).put("consumerGroup", Ack.QUEUE_MODE));
        }
        if (next > 0 && !context.isClosing() && !context.timedOutCalls().areTooMany()) {
            body.set("pop", context.subscription().popOfStep(next));
        }
        return new Submission(calls, step, body, calls.newKey(), traceparent);
    }

    /** Waits for the end of a pause, an overload or an outage, until the consumer is closed. */
    JsonNode commit(Submission submission, Supplier<String> subject) {
        for (int failures = 1;; failures++) {
            try {
                return submission.commit();
            } catch (StepRefusedException | StepFailedException e) {
                if (!willPass(e) || context.isClosing()) {
                    throw e;
                }
                ConsumerContext.LOG.log(failures == 1 ? Level.WARNING : Level.DEBUG,
                    "The step of " + subject.get() + " waits: " + e.getMessage());
                context.pauseAfterFailedCall(failures);
            }
        }
    }

    static boolean willPass(RuntimeException failure) {
        return failure instanceof StepRefusedException refusal ? PASSING.contains(refusal.code())
            : failure instanceof StepFailedException failed && !FAULTS_OF_STEP.contains(failed.code())
                && !failed.code().equals(MissingRight.CODE);
    }
}
