package dev.lockstep.client.internal;

import dev.lockstep.internal.Causes;
import org.jspecify.annotations.NullMarked;

/**
 * The token or the database user may not do what a message needs. That is no fault of the message: its consumer gives it back, and
 * reports this as its own failure until somebody has granted the right.
 */
@NullMarked
public final class MissingRight extends IllegalStateException {
    private static final long serialVersionUID = 1;

    /** Marks the refusal of one of Lockstep's SQL functions, unlike that of a table of the application. */
    public interface InSql {
    }

    private MissingRight(String subject, Throwable refusal) {
        super(subject + " is given back: " + refusal.getMessage(), refusal);
    }

    public static boolean isCauseOf(Throwable failure) {
        return Causes.of(failure).anyMatch(MissingRight::isRefusal);
    }

    /** For a failure of which that is the cause. */
    public static MissingRight of(Throwable failure, String subject) {
        return new MissingRight(subject, Causes.of(failure).filter(MissingRight::isRefusal).findFirst().orElseThrow());
    }

    private static boolean isRefusal(Throwable failure) {
        return failure instanceof InSql || FailedCalls.lacksRight(failure);
    }
}
