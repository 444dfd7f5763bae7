package dev.lockstep.worker;

import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Notices that a handler fails because its application is being stopped. A server stops the beans that a handler calls before it tells
 * the handler. Such a failure costs no attempt, and the handler takes no further message.
 */
@NullMarked
final class UndeploymentDetector {
    /** An application that is incomplete for longer has lost a part for good. Its handlers go on, and their failures count. */
    static final Duration LIMIT = Duration.ofMinutes(2);

    private final BooleanSupplier isIncomplete;
    private final LongSupplier nanos;
    private volatile boolean isNoticed;
    private volatile long noticedAt;

    UndeploymentDetector(BooleanSupplier isIncomplete, LongSupplier nanos) {
        this.isIncomplete = isIncomplete;
        this.nanos = nanos;
    }

    /** Whether a failure is caused by an undeployment. Asks the server. */
    synchronized boolean explainsFailure() {
        boolean incomplete = isIncomplete.getAsBoolean();
        if (incomplete && !isNoticed) {
            noticedAt = nanos.getAsLong();
        }
        isNoticed = incomplete;
        return isUnderWay();
    }

    /** Asks the server whether a detected undeployment is still under way. */
    void refresh() {
        if (isNoticed) {
            explainsFailure();
        }
    }

    /** Whether an undeployment was detected. Does not ask the server. */
    boolean isUnderWay() {
        return isNoticed && nanos.getAsLong() - noticedAt < LIMIT.toNanos();
    }
}
