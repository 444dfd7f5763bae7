package dev.lockstep.worker.spi;

import dev.lockstep.internal.Causes;
import dev.lockstep.step.StepRefusedException;
import java.time.Duration;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Decides for every kind of consumer what becomes of a message after a call, as docs/retries.md says. Not for applications. */
@NullMarked
public final class RetryTable {
    /** So many disruptions of one message in a row count as one failure. */
    public static final int MAX_DISRUPTIONS = 10;

    /** How a call has ended. If several of these describe an exception, the first one applies. */
    public enum Outcome {
        /** The consumer is stopping, which may have interrupted the call or closed what it needs. */
        STOPPED,
        /** A queue or the storage is full, or an operator has paused what the call needs. */
        NO_ROOM,
        /** The call's own transaction has met a conflict, or lost its connection. */
        DISRUPTED,
        /** The consumer's token or database role lacks a permission. */
        NO_RIGHT,
        /** Another attempt would fail too. */
        FATAL,
        FAILED,
        SNOOZED,
        ABANDONED,
        COMPLETED
    }

    /** What becomes of the message. Only {@link #RETRY} counts toward the retry limit. */
    public enum Verdict {
        ACK,
        RETRY,
        DEAD_LETTER,
        /** It is redelivered after the delay that the call has chosen. */
        SNOOZE,
        /** It is redelivered after a short pause. */
        PAUSE,
        RUN_AGAIN,
        RELEASE,
        /** It is released, and the consumer reports a failure of its own. */
        RELEASE_AND_REPORT
    }

    private RetryTable() {
    }

    /** @param disruptions how often in a row the message has been disrupted, this time included */
    public static Verdict verdictOn(Outcome outcome, int disruptions) {
        return switch (outcome) {
            case STOPPED -> Verdict.RELEASE;
            case NO_ROOM, ABANDONED -> Verdict.PAUSE;
            case DISRUPTED -> disruptions < MAX_DISRUPTIONS ? Verdict.RUN_AGAIN : Verdict.RETRY;
            case NO_RIGHT -> Verdict.RELEASE_AND_REPORT;
            case FATAL -> Verdict.DEAD_LETTER;
            case FAILED -> Verdict.RETRY;
            case SNOOZED -> Verdict.SNOOZE;
            case COMPLETED -> Verdict.ACK;
        };
    }

    /** @param applies what only the consumer can tell, such as whether a lost connection was its own */
    public static Outcome outcomeOf(Throwable thrown, Predicate<Outcome> applies) {
        return Stream.of(Outcome.STOPPED, Outcome.NO_ROOM, Outcome.DISRUPTED, Outcome.NO_RIGHT, Outcome.FATAL)
            .filter(outcome -> Causes.of(thrown).anyMatch(cause -> shows(cause, outcome)) || applies.test(outcome))
            .findFirst().orElse(Outcome.FAILED);
    }

    /** The result must have a kind. */
    public static Outcome outcomeOf(HandlerResult result) {
        return switch (result.kind()) {
            case COMPLETED, ARCHIVED -> Outcome.COMPLETED;
            case RETRY -> Outcome.FAILED;
            case DEAD_LETTER -> Outcome.FATAL;
            case ABANDON -> result.isSnooze() ? Outcome.SNOOZED : Outcome.ABANDONED;
        };
    }

    /** Rounds up to milliseconds. Throws an {@link IllegalArgumentException} if it is out of range, which a result does not check. */
    public static Duration delayOf(HandlerResult result) {
        return Duration.ofMillis(HandlerResult.requireDelay(result.delay()).plusNanos(999_999).toMillis());
    }

    private static boolean shows(Throwable cause, Outcome outcome) {
        return switch (outcome) {
            case NO_ROOM -> cause instanceof StepRefusedException refused && refused.reason() == StepRefusedException.Reason.PAUSED;
            case FATAL -> cause.getClass().isAnnotationPresent(DeadLettered.class);
            default -> false;
        };
    }
}
