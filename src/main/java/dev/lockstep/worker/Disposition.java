package dev.lockstep.worker;

import dev.lockstep.ack.AckParser;
import dev.lockstep.hold.HeldMessage;
import dev.lockstep.internal.Causes;
import dev.lockstep.platform.database.DatabaseException;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.SecondDataSource;
import dev.lockstep.platform.error.MissingKeyRefusal;
import dev.lockstep.step.Ack;
import dev.lockstep.step.AckError;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.worker.spi.FailureClassifier;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.RetryTable;
import dev.lockstep.worker.spi.RetryTable.Outcome;
import jakarta.transaction.RollbackException;
import jakarta.transaction.SystemException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * What happens to a message after its handler has returned or thrown.
 *
 * @param delayMillis the delay of a retry or a snooze
 * @param reason what a dead letter records, or null
 * @param failed whether the handler failed; otherwise it decided this itself
 * @param failure what was thrown, or null
 * @param prefersBackoff whether the queue's back-off replaces the delay, if there is one
 */
public record Disposition(Action action, long delayMillis, String reason, boolean failed, Throwable failure, boolean prefersBackoff) {
    private static final int MAX_REASON_CHARS = 2000;
    private static final int MAX_CAUSES = 4;
    /** Of each cause: enough to reach the handler's own code behind that of a library. */
    private static final int MAX_FRAMES = 10;

    /** {@code SKIP} undoes the work and completes the message. */
    enum Action { COMPLETE, ARCHIVE, SKIP, RETRY, SNOOZE, DEAD_LETTER, ABANDON }

    Disposition(Action action, long delayMillis, String reason, boolean failed, Throwable failure) {
        this(action, delayMillis, reason, failed, failure, false);
    }

    /** Undoes everything, without counting the attempt. */
    static Disposition abandoned(String reason) {
        return new Disposition(Action.ABANDON, 0, reason, false, null);
    }

    /** Abandons the message without counting an attempt, after a failure that the handler did not cause. */
    static Disposition excused(Throwable failure) {
        return new Disposition(Action.ABANDON, 0, text(failure), false, failure);
    }

    /** A failure that counts as an attempt. */
    static Disposition failed(String reason, Throwable failure, HandlerPlan.RetryRule retry, int attempt) {
        return new Disposition(Action.RETRY, retry.delayAfter(attempt), cut(reason), true, failure, retry.prefersBackoff());
    }

    private static Disposition deadLetter(String reason, Throwable failure) {
        return new Disposition(Action.DEAD_LETTER, 0, cut(reason), true, failure);
    }

    /** For what a handler returned. A result that its factory methods would have refused makes the message a dead letter. */
    static Disposition of(HandlerResult result, HandlerPlan.RetryRule retry, int attempt) {
        if (result == null) {
            return failed("the handler returned null", null, retry, attempt);
        }
        if (result.kind() == null) {
            return deadLetter("the handler returned a result without a kind", null);
        }
        return switch (RetryTable.verdictOn(RetryTable.outcomeOf(result), 0)) {
            case ACK -> new Disposition(result.kind() == HandlerResult.Kind.ARCHIVED ? Action.ARCHIVE : Action.COMPLETE, 0, null, false, null);
            case DEAD_LETTER -> new Disposition(Action.DEAD_LETTER, 0, result.reason() == null ? "no reason given" : cut(result.reason()), false, null);
            case SNOOZE -> delayed(Action.SNOOZE, result, result.reason());
            case RETRY -> delayed(Action.RETRY, result, "the handler asked for another attempt");
            default -> abandoned(result.reason());
        };
    }

    private static Disposition delayed(Action action, HandlerResult result, String reason) {
        try {
            Duration delay = RetryTable.delayOf(result);
            AckParser.warnOfLongDelay(delay);
            return new Disposition(action, delay.toMillis(), reason, false, null);
        } catch (IllegalArgumentException invalid) {
            return deadLetter(invalid.getMessage(), invalid);
        }
    }

    /** For what a handler threw. If it was asked to stop, it has not failed. */
    static Disposition of(Throwable thrown, HandlerPlan.RetryRule retry, FailureClassifier classifier, int attempt, boolean stopRequested) {
        Outcome outcome = RetryTable.outcomeOf(thrown, one -> switch (one) {
            case STOPPED -> stopRequested;
            case NO_ROOM -> isPause(thrown);
            case FATAL -> !retry.isRetryable(thrown, classifier);
            default -> false;
        });
        return switch (RetryTable.verdictOn(outcome, 0)) {
            case RETRY -> failed(text(thrown), thrown, retry, attempt);
            case DEAD_LETTER -> deadLetter(text(thrown), thrown);
            case RELEASE -> abandoned("stopped: " + text(thrown));
            default -> abandoned(text(thrown));
        };
    }

    /** For what a handler threw in transactional mode. */
    static Disposition ofTransaction(Throwable thrown, HandlerPlan.RetryRule retry, FailureClassifier classifier, int attempt,
                                     boolean stopRequested) {
        return ofDatabase(thrown).filter(any -> !stopRequested).orElseGet(() -> of(thrown, retry, classifier, attempt, stopRequested));
    }

    /**
     * For a failure that the handler is not to blame for; otherwise empty. These are a lost connection, a deadlock, a full pool, and a row
     * that one of Lockstep's own statements finds deleted or locked.
     */
    static Optional<Disposition> ofDatabase(Throwable thrown) {
        boolean causedByDatabase = switch (DatabaseFailure.of(thrown)) {
            case CONTENTION -> !DatabaseFailure.isViolation(thrown) || isOfOwnStatement(thrown);
            case LOCKED -> isOfOwnStatement(thrown);
            case DISCONNECTED -> DatabaseFailure.isReportedByDatabase(thrown) && !DatabaseFailure.isIdleTimeout(thrown);
            case POOL_EXHAUSTED -> true;
            default -> false;
        };
        return causedByDatabase ? Optional.of(excused(thrown)) : Optional.empty();
    }

    private static boolean isOfOwnStatement(Throwable thrown) {
        return Causes.of(thrown).anyMatch(DatabaseException.class::isInstance);
    }

    /** Whether the handler's work is committed. */
    boolean keepsWork() {
        return action == Action.COMPLETE || action == Action.ARCHIVE;
    }

    /** For a refusal of the handler's own step that is no failure of the handler; otherwise empty. */
    static Optional<Disposition> ofRefusal(StepRefusedException refused, Step step) {
        if (refused.precondition() == null) {
            return isPause(refused) ? Optional.of(abandoned(text(refused))) : Optional.empty();
        }
        if (step.keys().get(refused.precondition().index()) instanceof KeyOperation.PutIfAbsent) {
            return Optional.of(new Disposition(Action.SKIP, 0, "the step was applied before", false, null));
        }
        return switch (refused.precondition().result().reason()) {
            case EXISTS, ABSENT, VERSION -> Optional.of(new Disposition(Action.ABANDON, 0, text(refused), false, refused));
            case LIMIT, TYPE -> Optional.empty();
        };
    }

    /** Whether a step was refused because an operator has paused keys or timers, or because this node cannot encrypt. */
    static boolean isPause(Throwable thrown) {
        return Causes.of(thrown)
            .anyMatch(cause -> cause instanceof MissingKeyRefusal
                || cause instanceof StepRefusedException refused && refused.reason() == StepRefusedException.Reason.PAUSED);
    }

    /** Whether a step was refused because its lease is lost. */
    static boolean isRejectedAck(Throwable thrown) {
        return thrown instanceof StepRefusedException refused && refused.reason() == StepRefusedException.Reason.REJECTED_ACK;
    }

    /** The ack that settles the message so. */
    Ack ack(HeldMessage held) {
        return switch (action) {
            case COMPLETE, ARCHIVE, SKIP -> held.ack();
            case DEAD_LETTER -> held.ack().deadLetter(reason);
            case RETRY -> prefersBackoff ? held.ack().failed(reason).delayWithoutBackoff(Duration.ofMillis(delayMillis))
                : held.ack().failed(reason).delay(Duration.ofMillis(delayMillis));
            case SNOOZE -> held.ack().retry().delay(Duration.ofMillis(delayMillis));
            case ABANDON -> throw new IllegalStateException("an abandoned message is released, not settled");
        };
    }

    /** What is recorded of a failure besides its reason; null without an exception. */
    String detail() {
        return failure == null ? null : frames(failure);
    }

    /** The causes of an exception, with the first frames of the outer ones. */
    private static String frames(Throwable thrown) {
        StringBuilder frames = new StringBuilder();
        Throwable cause = thrown;
        List<String> causes = AckError.causesOf(thrown);
        for (int i = 0; i <= causes.size() && cause != null; i++) {
            frames.append(i == 0 ? "" : causes.get(i - 1) + "\n");
            Arrays.stream(cause.getStackTrace()).limit(i < MAX_CAUSES ? MAX_FRAMES : 0)
                .forEach(frame -> frames.append("at ").append(frame.getClassName()).append('.').append(frame.getMethodName()).append('(')
                    .append(frame.getFileName()).append(':').append(frame.getLineNumber()).append(")\n"));
            cause = cause.getCause();
        }
        return frames.toString().replace('\0', ' ').strip();
    }

    /** What people should read. The exception of a commit says only that it failed, and its cause says why. */
    static String text(Throwable thrown) {
        if (SecondDataSource.caused(thrown)) {
            return SecondDataSource.MESSAGE;
        }
        Throwable cause = thrown.getCause();
        if (cause == null && thrown instanceof RollbackException && thrown.getSuppressed().length > 0) {
            // WildFly attaches the database's refusal of the commit this way
            return text(Causes.of(thrown.getSuppressed()[0]).reduce((outer, inner) -> inner).orElseThrow());
        }
        boolean isOfCommit = Stream.of(thrown, cause).anyMatch(one -> one instanceof RollbackException || one instanceof SystemException);
        return cause != null && isOfCommit ? text(cause) : cut(AckError.describe(thrown));
    }

    private static String cut(String text) {
        String storable = text.replace('\0', ' ');
        return storable.length() <= MAX_REASON_CHARS ? storable : storable.substring(0, MAX_REASON_CHARS);
    }
}
