package dev.lockstep.client;

import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/**
 * The token or the database user may not do what a message needs. That is no fault of the message: its consumer gives it back, and
 * reports this as its own failure until somebody has granted the right.
 */
@NullMarked
final class MissingRight extends IllegalStateException {
    static final String CODE = "forbidden";

    private static final long serialVersionUID = 1;
    /** A role without a pattern is refused without a code. */
    private static final Set<String> CODES = Set.of(CODE, "http_403");

    /** Marks the refusal of one of Lockstep's SQL functions, unlike that of a table of the application. */
    interface InSql {
    }

    private MissingRight(String subject, Throwable refusal) {
        super(subject + " is given back: " + refusal.getMessage(), refusal);
    }

    static boolean isCauseOf(Throwable failure) {
        return Failures.causes(failure).anyMatch(MissingRight::isRefusal);
    }

    /** Throws if that is the cause of a failure. */
    static void throwIfCauseOf(Throwable failure, String subject) {
        Optional<Throwable> refusal = Failures.causes(failure).filter(MissingRight::isRefusal).findFirst();
        if (refusal.isPresent()) {
            throw new MissingRight(subject, refusal.get());
        }
    }

    /** A gateway's 403 is none: it may be about the content. */
    private static boolean isRefusal(Throwable failure) {
        return failure instanceof InSql || failure instanceof StepRefusedException refused && CODES.contains(refused.code())
            || failure instanceof StepFailedException failed && failed.code().equals(CODE)
            || failure instanceof CallFailedException call && call.code().equals(CODE);
    }
}
