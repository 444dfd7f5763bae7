package dev.lockstep.client.internal.consumer;

import dev.lockstep.internal.Backoff;
import dev.lockstep.step.Ack;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Says for the log what follows a failure, by the options that the queue had at the consumer's last pop. */
@NullMarked
final class NextAttempt {
    private volatile Optional<PopResult.Retries> retries = Optional.empty();

    void learn(Optional<PopResult.Retries> ofPop) {
        retries = ofPop;
    }

    /**
     * @param failures of the message, with this one
     * @param mayExpire whether the message has a time to live
     */
    String after(Ack ack, int failures, boolean mayExpire) {
        Optional<PopResult.Retries> known = retries;
        if (ack.status() == Ack.Status.DEAD_LETTER || failures > known.map(PopResult.Retries::limit).orElse(Long.MAX_VALUE)) {
            return "no attempt follows";
        }
        return "next attempt in " + delay(ack, failures, known) + (mayExpire ? ", unless the message expires" : "");
    }

    private static String delay(Ack ack, int failures, Optional<PopResult.Retries> retries) {
        Duration own = ack.delay();
        String ownText = (own == null ? 0 : own.toMillis()) + " ms";
        boolean leavesItToQueue = own == null || ack.prefersBackoff();
        if (retries.isEmpty()) {
            // a node of 1.9.0 does not tell the options
            return ownText + (leavesItToQueue ? " or after the queue's retryBackoff" : "") + ", if a retry is left";
        }
        Backoff backoff = retries.get().backoff();
        if (!leavesItToQueue || backoff.initialMs() == 0) {
            return ownText;
        }
        long least = backoff.after(failures, 0, Ack.MAX_DELAY).toMillis();
        long most = backoff.after(failures, 1, Ack.MAX_DELAY).toMillis();
        return least + (most > least ? " to " + most : "") + " ms";
    }
}
