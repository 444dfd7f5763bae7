package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reports the outcome of one delivery over HTTP, for any kind of handler. */
@NullMarked
final class Settlement {
    /** What has become of the step that settles a message. */
    sealed interface Result {
        record Committed(JsonNode response) implements Result {
        }

        /** Its ack goes in a batch, for which the slot does not wait. */
        record Outstanding() implements Result {
        }

        /** Nothing was committed, and another consumer may have the message. */
        record LeaseLost() implements Result {
        }
    }

    static final String CAUSES_OF_A_LOST_LEASE = "The job was aborted, its lease has expired, or an operator has released or skipped it";

    private final ConsumerContext context;
    private final ReceivedMessage received;
    private final Leased leased;
    private final StepSender sender;
    /** Empty if its steps neither pop nor are shared. */
    private final Optional<SharedSteps> shared;
    private final long begunAt = System.nanoTime();
    private @Nullable Throwable cause;
    /** For a failure and for a lost lease. */
    private Level level = Level.WARNING;

    Settlement(ConsumerContext context, Leased leased) {
        this(context, leased, Optional.empty());
    }

    Settlement(ConsumerContext context, Leased leased, Optional<SharedSteps> shared) {
        this.context = context;
        this.received = leased.received();
        this.leased = leased;
        this.sender = new StepSender(context);
        this.shared = shared;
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
        ConsumerContext.LOG.log(level, "The handler of queue " + received.message().queue() + " failed for message "
            + received.message().transactionId() + (failure == null ? ": " + error : ""), failure);
        return failure != null && Failures.isFinal(failure) ? received.ack().deadLetter(error)
            : received.ack().failed(error).delay(context.subscription().delayAfter(leased.failures() + 1));
    }

    Result settle(Ack outcome) {
        try {
            return prepare(new Step().ack(outcome)).get();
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

    /** The log has reported the lost lease while the handler ran. What follows from that needs no further warning. */
    void noteLossIsLogged() {
        level = Level.DEBUG;
    }

    Result leaseLost(@Nullable String reason) {
        ConsumerContext.LOG.log(level,
            "The lease of " + subject() + " is lost, so its step was not committed. " + CAUSES_OF_A_LOST_LEASE + ": " + reason);
        return new Result.LeaseLost();
    }

    /**
     * Returns the commit of a step, which waits for the end of a pause, an overload or an outage, until the consumer is closed.
     *
     * @throws IllegalArgumentException if HTTP cannot express the step
     */
    Supplier<Result> prepare(Step step) {
        Optional<Ack> ack = sharableAck(step);
        if (shared.isPresent() && ack.isPresent()) {
            return () -> committed(step, shared.get().commit(leased, ack.get(), System.nanoTime() - begunAt,
                () -> sender.commit(submission(context.calls(), step), this::subject)));
        }
        Submission submission = submission(context.calls(), step);
        return () -> committed(step, sender.commit(submission, this::subject));
    }

    /** Empty unless the step is only an ack of this delivery, and may go in one call with those of other jobs. */
    Optional<Ack> sharableAck(Step step) {
        boolean isOneOperation = step.operations().size() == 1 && step.leases().isEmpty() && step.keys().isEmpty()
            && step.timers().isEmpty() && step.positions().isEmpty() && step.tenant() == null && step.producer() == null;
        Ack own = received.ack();
        return isOneOperation && step.operations().get(0) instanceof Ack ack && new Conflicts(own).isOwnAck(ack)
            && Objects.equals(ack.leaseId(), own.leaseId()) && ack.offset().equals(own.offset()) && leased.mayShareCall()
            ? Optional.of(ack) : Optional.empty();
    }

    /** Its pushes continue the trace of the message. */
    private Submission submission(Calls calls, Step step) {
        return sender.submission(calls, step, shared.map(steps -> steps.popFor(1)).orElse(0), received.message().traceparent());
    }

    private Result committed(Step step, JsonNode response) {
        noteDeadLetter(step, response);
        return new Result.Committed(response);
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
}
