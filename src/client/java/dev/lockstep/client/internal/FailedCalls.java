package dev.lockstep.client.internal;

import dev.lockstep.client.CallFailedException;
import dev.lockstep.step.StepFailedException;
import dev.lockstep.step.StepRefusedException;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Classifies the failures of HTTP calls: which are transient, and which the call itself may have caused. Status 0 means no response. */
@NullMarked
public final class FailedCalls {
    /** The application's supplier has given no usable token, so the call was not sent. */
    public static final class NoTokenException extends RuntimeException {
        private static final long serialVersionUID = 1;

        public final Exception ofSupplier;
        /** The supplier depends on what a job has left in this thread, such as its login, so waiting would never end. */
        private final boolean isOfThread;

        public NoTokenException(Exception ofSupplier) {
            this(ofSupplier, false);
        }

        private NoTokenException(Exception ofSupplier, boolean isOfThread) {
            super("there is no token: " + ofSupplier, ofSupplier);
            this.ofSupplier = ofSupplier;
            this.isOfThread = isOfThread;
        }

        public NoTokenException onlyOnThisThread() {
            return new NoTokenException(ofSupplier, true);
        }
    }

    /** A step with the acks of several jobs was refused for its size or content. Its parts may pass. */
    public static final class RefusedBatchException extends RuntimeException {
        private static final long serialVersionUID = 1;

        public RefusedBatchException(int status) {
            super("a step with several acks was answered " + status);
        }
    }

    /** The code with which Lockstep rejects a token that lacks a permission. */
    public static final String FORBIDDEN = "forbidden";

    private FailedCalls() {
    }

    /** Whether the next call should go to another server. */
    public static boolean isUnavailable(int status) {
        return status >= 502 && status <= 504;
    }

    /** Whether the server is unavailable or overloaded. */
    public static boolean isOutage(int status) {
        return isUnavailable(status) || status == 0 || status == 408 || status == 429;
    }

    /** Whether the token may not use the route, or the server is too old to have it. */
    public static boolean isDenied(int status) {
        return status == 401 || status == 403 || status == 404;
    }

    /** Whether the call would be rejected again, even with a renewed token. */
    public static boolean isRejected(int status) {
        return status == 400 || status == 403 || status == 404;
    }

    /** Whether Lockstep was too busy to process a step. */
    public static boolean isBusy(String code) {
        return Set.of("reserved", "unavailable", "overloaded").contains(code);
    }

    /**
     * Lockstep sends no error code when it rejects a role without a pattern. A gateway's 403 does not count, because the gateway may have
     * rejected the content.
     */
    static boolean lacksRight(Throwable failure) {
        return failure instanceof StepRefusedException refused && Set.of(FORBIDDEN, "http_403").contains(refused.code())
            || failure instanceof StepFailedException failed && failed.code().equals(FORBIDDEN)
            || failure instanceof CallFailedException call && call.code().equals(FORBIDDEN);
    }

    /** Whether the failure is transient, so that acks should be retried. Retrying a faulty call could block a partition forever. */
    public static boolean willPass(RuntimeException failure) {
        if (failure instanceof StepRefusedException refused) {
            return Set.of("kv_disabled", "timers_disabled", "queue_full", "http_401", "body_too_slow").contains(refused.code());
        }
        if (failure instanceof StepFailedException failed) {
            // a finished job outwaits the other refusals of a gateway, which only cost a failure its text
            return !Set.of("internal", "http_400", "http_403", "http_413", "http_500", FORBIDDEN).contains(failed.code());
        }
        if (failure instanceof CallFailedException call) {
            return !Gateways.refuseBodiesWith("http_" + call.status()) && !Set.of(404, 405, 500).contains(call.status());
        }
        return failure instanceof NoTokenException missing && !missing.isOfThread;
    }
}
