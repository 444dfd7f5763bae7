package dev.lockstep.progress.app;

import dev.lockstep.worker.spi.HandlerResult;
import java.time.Duration;

/** How a consumer ends a delivery. If it does not support an outcome, it uses the closest one. */
public enum Outcome {
    COMPLETE,
    DEAD_LETTER,
    /** Fails with a back-off. */
    FAIL,
    FAIL_AT_ONCE,
    SNOOZE,
    /** Gives the job back without a delay, and without a failure. */
    RETURN,
    RELEASE,
    /** Lets the lease expire. */
    CRASH;

    public static final Duration DELAY = Duration.ofMillis(500);

    public boolean isFinal() {
        return this == COMPLETE || this == DEAD_LETTER;
    }

    public HandlerResult ofHandler() {
        return switch (this) {
            case COMPLETE -> HandlerResult.completed();
            case DEAD_LETTER -> HandlerResult.deadLetter("as drawn");
            case FAIL, CRASH -> HandlerResult.retry(DELAY);
            case FAIL_AT_ONCE -> HandlerResult.retry(Duration.ZERO);
            case SNOOZE -> HandlerResult.snooze(DELAY);
            case RETURN, RELEASE -> HandlerResult.abandon("as drawn");
        };
    }
}
