package dev.lockstep.transaction;

import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.SecondConnection;
import dev.lockstep.platform.database.SecondDataSource;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import java.util.Arrays;
import org.jspecify.annotations.NullMarked;

/** Turns what a step has thrown into the exceptions of the Java API. */
@NullMarked
public final class StepFailures {
    private StepFailures() {
    }

    /** The exception for a caller whose transaction the step has joined. */
    public static RuntimeException ofJoined(RuntimeException thrown) {
        return SecondDataSource.caused(thrown)
            ? new StepFailedException(ErrorCode.INTERNAL.wireName(), SecondDataSource.MESSAGE, false, false, thrown)
            : failure(thrown, SecondConnection.OF_JOINED_STEP);
    }

    /** The exception for the caller. */
    public static RuntimeException failure(RuntimeException thrown) {
        return failure(thrown, SecondConnection.OF_OWN_COMMIT);
    }

    private static RuntimeException failure(RuntimeException thrown, String ofEmptyPool) {
        if (thrown instanceof StepRefusedException refused) {
            refused.setStackTrace(Arrays.stream(new Throwable().getStackTrace())
                .dropWhile(frame -> frame.getClassName().equals(StepFailures.class.getName())).toArray(StackTraceElement[]::new));
            return refused;
        }
        if (thrown instanceof Refusal refusal && refusal.code() == ErrorCode.RETRY) {
            return new StepFailedException(refusal.code().wireName(), refusal.getMessage(), true, false, refusal);
        }
        if (thrown instanceof Refusal refusal) {
            return failure(new StepRefusedException(refusal.code().wireName(), refusal.getMessage()));
        }
        DatabaseFailure failure = DatabaseFailure.of(thrown);
        if (failure == DatabaseFailure.NONE) {
            return thrown;
        }
        ErrorCode code = failure == DatabaseFailure.LOCKED ? ErrorCode.RESERVED : failure.code();
        String message = failure == DatabaseFailure.POOL_EXHAUSTED ? ofEmptyPool : failure.message();
        return new StepFailedException(code.wireName(), message, code.retryable(), failure == DatabaseFailure.OUTCOME_UNKNOWN, thrown);
    }
}
