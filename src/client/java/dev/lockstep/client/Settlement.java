package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reports the outcome of one delivery over HTTP, for any kind of handler. */
@NullMarked
final class Settlement {
    /** Failures that the step itself may cause, on the server or on a gateway. Waiting could block the partition for ever. */
    private static final Set<String> FAULTS_OF_STEP = Set.of("internal", "http_400", "http_403", "http_413", "http_500");
    /** Refusals that are no fault of the message. */
    private static final Set<String> PASSING = Set.of("kv_disabled", "timers_disabled", "queue_full", "http_401", "body_too_slow");

    /** What has become of the step that settles a message. */
    sealed interface Result {
        record Committed(JsonNode response) implements Result {
        }

        /** Nothing was committed, and another consumer may have the message. */
        record LeaseLost() implements Result {
        }
    }

    private final ConsumerContext context;
    private final ReceivedMessage received;
    private final Leased leased;
    private final boolean takesNext;
    private @Nullable Throwable cause;

    /** @param takesNext whether its steps also pop a message */
    Settlement(ConsumerContext context, Leased leased, boolean takesNext) {
        this.context = context;
        this.received = leased.received();
        this.leased = leased;
        this.takesNext = takesNext;
    }

    String subject() {
        return leased.subject();
    }

    /** Whether a failure of the handler does not count: in a stop it may have been interrupted, or have lost what it depends on. */
    boolean wasStopped(Throwable failure) {
        if (!context.isClosing()) {
            return false;
        }
        ConsumerContext.LOG.log(Level.INFO, "The handler of " + subject() + " was stopped: " + failure);
        return true;
    }

    /**
     * Logs a failure, and returns the ack that counts it, or makes a dead letter if another attempt would fail too.
     *
     * @throws MissingRight instead, if the message is not to blame
     */
    Ack failed(@Nullable String error, @Nullable Throwable failure) {
        if (failure != null) {
            MissingRight.throwIfCauseOf(failure, subject());
        }
        cause = failure;
        ConsumerContext.LOG.log(Level.WARNING, "The handler of queue " + received.message().queue() + " failed for message "
            + received.message().transactionId() + (failure == null ? ": " + error : ""), failure);
        return failure != null && Failures.isFinal(failure) ? received.ack().deadLetter(error)
            : received.ack().failed(error).delay(context.subscription().delayAfter(leased.failures() + 1));
    }

    Result settle(Ack outcome) {
        try {
            return commit(submission(new Step().ack(outcome)));
        } catch (StepRefusedException e) {
            if (e.reason() != StepRefusedException.Reason.REJECTED_ACK) {
                throw e;
            }
            return leaseLost(e.getMessage());
        }
    }

    /**
     * Reports a failure or a snooze whose lease has ended under the lock of its transaction. Without a lease it applies to whoever has the
     * message now, so it is sent at once or never. Returns whether it has counted.
     */
    boolean settleWithoutLease(Ack outcome) {
        Step step = new Step().ack(outcome.lease(null).offset(received.message().offset()));
        try {
            noteDeadLetter(step, submission(context.calls().with(Duration.ZERO), step).commit());
            return true;
        } catch (StepRefusedException | StepFailedException e) {
            return false;
        }
    }

    Result leaseLost(@Nullable String reason) {
        ConsumerContext.LOG.log(Level.WARNING,
            "The lease of " + subject() + " is lost, so its step was not committed. It is delivered again, unless"
            + " it was settled meanwhile: " + reason);
        return new Result.LeaseLost();
    }

    Submission submission(Step step) {
        return submission(context.calls(), step);
    }

    /** Its pushes continue the trace of the message. */
    private Submission submission(Calls calls, Step step) {
        ObjectNode body = StepJson.body(step);
        if (context.subscription().group().isEmpty()) {
            // without an explicit group, the server warns of a missing one whenever a lease is lost
            StepJson.stream(body.path("operations")).filter(part -> part.path("type").asText().equals("ack") && !part.has("consumerGroup"))
                .forEach(ack -> ((ObjectNode) ack).put("consumerGroup", Ack.QUEUE_MODE));
        }
        if (takesNext && !context.isClosing() && !context.timedOutCalls().areTooMany()) {
            body.set("pop", context.subscription().popOfStep());
        }
        return new Submission(calls, step, body, calls.newKey(), received.message().traceparent());
    }

    /** Waits for the end of a pause, an overload or an outage, until the consumer is closed. */
    Result commit(Submission submission) {
        for (int failures = 1;; failures++) {
            try {
                JsonNode response = submission.commit();
                noteDeadLetter(submission.step(), response);
                return new Result.Committed(response);
            } catch (StepRefusedException | StepFailedException e) {
                if (!willPass(e) || context.isClosing()) {
                    throw e;
                }
                ConsumerContext.LOG.log(failures == 1 ? Level.WARNING : Level.DEBUG,
                    "The step of " + subject() + " waits: " + e.getMessage());
                context.awaitClosing(Math.min(1000, 50L << Math.min(failures, 5)));
            }
        }
    }

    private void noteDeadLetter(Step step, JsonNode response) {
        Conflicts own = new Conflicts(received.ack());
        for (int i = 0; i < step.operations().size(); i++) {
            if (step.operations().get(i) instanceof Ack ack && ack.status().isFailure() && own.isOwnAck(ack)
                && response.path("results").path(i).path("dlq").asBoolean()) {
                try {
                    context.subscription().observer().onDeadLetter(received, Objects.toString(ack.error(), ""), cause);
                } catch (Throwable e) {
                    ConsumerContext.LOG.log(Level.WARNING, "The observer failed at the dead letter of " + subject(), e);
                }
                return;
            }
        }
    }

    static boolean willPass(RuntimeException failure) {
        return failure instanceof StepRefusedException refusal ? PASSING.contains(refusal.code())
            : failure instanceof StepFailedException failed && !FAULTS_OF_STEP.contains(failed.code())
                && !failed.code().equals(MissingRight.CODE);
    }
}
