package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.ReceivedMessage;
import dev.lockstep.client.internal.CallMdc;
import dev.lockstep.client.internal.FailedCalls;
import dev.lockstep.client.internal.Failures;
import dev.lockstep.client.internal.Gateways;
import dev.lockstep.client.internal.MissingRight;
import dev.lockstep.client.internal.ResultAcks;
import dev.lockstep.step.Ack;
import dev.lockstep.step.AckError;
import dev.lockstep.step.LoggedFailure;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.worker.spi.RetryTable;
import dev.lockstep.worker.spi.RetryTable.Verdict;
import java.lang.System.Logger.Level;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Turns the outcome of one delivery into a step for the {@link Completer}, and decides what follows if the server rejects the step. */
@NullMarked
final class Settlement implements Completion.Owner {
    /** What has become of a message. */
    enum Result {
        /** Its step is committed, or its ack is under way in a batch. */
        COMMITTED,
        /** An earlier delivery has committed its step, so an ack has completed it. */
        APPLIED_BEFORE,
        /** Its step was refused, and an ack has reported that instead. */
        REPLACED,
        /** Nothing was committed, and another consumer may have the message. */
        LEASE_LOST,
        /** The attempt does not count. The handler runs again, unless the consumer stops. */
        UNSETTLED
    }

    static final String CAUSES_OF_A_LOST_LEASE = "The job was aborted, its lease has expired, or an operator has released or skipped it";

    private final ConsumerContext context;
    private final ReceivedMessage received;
    private final Leased leased;
    private final Completer completer;
    private final Conflicts conflicts;
    private final CallMdc mdc;
    private final long begunAt = System.nanoTime();
    private boolean freesSlot;
    private volatile Optional<Completion.Background> background = Optional.empty();
    private boolean isInBatch;
    private volatile Supplier<@Nullable Throwable> cause = () -> null;
    /** The log level of a failure and of a lost lease. */
    private Level level = Level.WARNING;

    /** @param freesSlot whether the slot needs a new message afterwards */
    Settlement(ConsumerContext context, Completer completer, Leased leased, boolean freesSlot) {
        this.context = context;
        this.completer = completer;
        this.received = leased.received();
        this.leased = leased;
        this.conflicts = new Conflicts(received.ack());
        this.mdc = new CallMdc(received.message(), received.ack().consumerGroup());
        this.freesSlot = freesSlot;
    }

    /** With a value, the slot goes on before the ack is confirmed, if the outcome allows that. */
    void setBackground(Optional<Completion.Background> allowed) {
        background = allowed;
    }

    String subject() {
        return leased.subject();
    }

    CallMdc mdc() {
        return mdc;
    }

    /** Logs in the context of the call, and with the message's id, so that a search for the job finds the line. */
    void logFailure(Level severity, String text, @Nullable Throwable failure) {
        if (ConsumerContext.LOG.isLoggable(severity)) {
            mdc.run(() -> ConsumerContext.LOG.log(severity, text + " (message id " + leased.id() + ")",
                LoggedFailure.withoutPayload(failure)));
        }
    }

    void logFailedList(Level severity, @Nullable Throwable failure) {
        logFailure(severity, "A list that begins with " + subject() + " has failed, and its messages run one by one", failure);
    }

    /** @param disruptions how often in a row its transaction was disrupted; 0 if this failure is no disruption */
    Verdict verdictOn(Throwable failure, int disruptions) {
        return RetryTable.verdictOn(Failures.outcomeOf(failure, context.isClosing(), disruptions > 0), disruptions);
    }

    /**
     * Logs the exception of a call, and returns the ack that reports it. Empty if the message runs again or is released instead.
     *
     * @throws MissingRight if the consumer is to blame
     */
    Optional<Ack> ackOf(Verdict verdict, Throwable failure) {
        switch (verdict) {
            case RELEASE -> logFailure(Level.INFO, "The handler of " + subject() + " was stopped: " + AckError.describe(failure), null);
            case RUN_AGAIN -> logFailure(Level.DEBUG, "The transaction of " + subject() + " is repeated", failure);
            default -> {
                return Optional.of(ackOf(verdict, AckError.describe(failure), failure));
            }
        }
        return Optional.empty();
    }

    private Ack ackOf(Verdict verdict, @Nullable String error, Throwable failure) {
        return switch (verdict) {
            case RELEASE_AND_REPORT -> throw MissingRight.of(failure, subject());
            case PAUSE -> {
                logFailure(Level.WARNING, "The handler of " + subject() + " waits for room: " + failure, null);
                yield received.ack().retry().delay(ResultAcks.PAUSE);
            }
            case DEAD_LETTER -> logged(received.ack().deadLetter(AckError.write(error, failure)), error, failure);
            default -> failed(error, failure);
        };
    }

    /** The ack that takes the place of a step that was not applied. */
    private Ack insteadOfStep(RuntimeException failure) {
        return ackOf(RetryTable.verdictOn(Failures.outcomeOf(failure, false, false), 0), failure.getMessage(), failure);
    }

    /** Logs a failure, and returns the ack that counts it. */
    Ack failed(@Nullable String error, @Nullable Throwable failure) {
        Ack ack = received.ack().failed(AckError.write(error, failure));
        return logged(RetryDelays.delayed(context.subscription(), ack, leased.delivery().failures() + 1), error, failure);
    }

    private Ack logged(Ack ack, @Nullable String error, @Nullable Throwable failure) {
        cause = () -> failure;
        logFailure(level, "The handler of queue " + received.message().queue() + " failed for message "
            + received.message().transactionId() + " in attempt " + received.attempt() + ", "
            + context.nextAttempt().after(ack, leased.delivery().failures() + 1, leased.delivery().ttlMillis() > 0)
            + (failure == null || AckError.mayQuotePayload(failure) ? ": " + error : ""), failure);
        return ack;
    }

    Result settle(Ack outcome) {
        try {
            completer.commit(completion(new Step().ack(outcome)));
            Throwable thrown = cause.get();
            if (thrown != null && leased.lease().backgroundAcks() != BackgroundAcks.NONE) {
                cause = new WeakCause(thrown)::get;
            }
            return Result.COMMITTED;
        } catch (StepRefusedException e) {
            if (e.reason() != StepRefusedException.Reason.REJECTED_ACK) {
                throw e;
            }
            return leaseLost(e.getMessage());
        }
    }

    /** Notes that the lost lease was logged while the handler ran, so that its consequences cause no further warning. */
    void noteLossIsLogged() {
        level = Level.DEBUG;
    }

    Result leaseLost(@Nullable String reason) {
        logFailure(isInBatch && !leased.lease().noteRefusedAck() ? Level.DEBUG : level,
            "The lease of " + subject() + " is lost, so its step was not committed. " + CAUSES_OF_A_LOST_LEASE + ": " + reason, null);
        return Result.LEASE_LOST;
    }

    /** @throws IllegalArgumentException if HTTP cannot express the step */
    Completion completion(Step step) {
        return completion(step, received.message().traceparent());
    }

    /** The same for a step whose pushes continue another trace than the message's, or none. */
    Completion completion(Step step, @Nullable String traceparent) {
        return new Completion(this, begunAt, leased, step, traceparent, freesSlot, background);
    }

    Result commit(Completion completion) {
        return resultOf(completion, () -> completer.commit(completion));
    }

    @Override
    public boolean afterBatch(Completion completion, Runnable commit) {
        freesSlot = false;
        background = Optional.empty();
        isInBatch = true;
        return resultOf(completion, commit) != Result.UNSETTLED;
    }

    private Result resultOf(Completion completion, Runnable commit) {
        try {
            commit.run();
            return Result.COMMITTED;
        } catch (StepRefusedException e) {
            return FailedCalls.willPass(e) ? Result.UNSETTLED : refused(completion.step, e);
        } catch (StepFailedException e) {
            // a gateway that refuses a bare ack objects to the consumer, such as its token, and not to the job
            if (FailedCalls.willPass(e) || completion.isOnlyAck() && Gateways.refuseBodiesWith(e.code())) {
                throw e;
            }
            // if the step was committed after all, its lease has ended and this ack changes nothing
            return replaceBy(insteadOfStep(e));
        }
    }

    private Result refused(Step step, StepRefusedException refusal) {
        context.droppedSteps().note(subject(), step, refusal);
        return switch (conflicts.judge(step, refusal)) {
            case APPLIED_BEFORE -> settle(received.ack()) == Result.COMMITTED ? Result.APPLIED_BEFORE : Result.LEASE_LOST;
            case RUN_AGAIN -> Result.UNSETTLED;
            case LEASE_LOST -> leaseLost(refusal.getMessage());
            case FAILED -> replaceBy(insteadOfStep(refusal));
        };
    }

    private Result replaceBy(Ack outcome) {
        return settle(outcome) == Result.COMMITTED ? Result.REPLACED : Result.LEASE_LOST;
    }

    @Override
    public void onDeadLetter(Ack ack) {
        try {
            String reason = Objects.toString(AckError.read(ack.error()).error(), "");
            mdc.run(() -> context.subscription().observer().onDeadLetter(received, reason, cause.get()));
        } catch (Throwable e) {
            ConsumerContext.LOG.log(Level.WARNING, "The observer failed at the dead letter of " + subject(),
                LoggedFailure.withoutPayload(e));
        }
    }
}
