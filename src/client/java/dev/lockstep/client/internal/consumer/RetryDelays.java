package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.Subscription;
import dev.lockstep.step.Ack;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** How long a failed message waits, by its {@link Subscription}. */
@NullMarked
public final class RetryDelays {
    private RetryDelays() {
    }

    /** Gives the ack of a message's nth failure its delay. */
    static Ack delayed(Subscription of, Ack failed, int failures) {
        Duration delay = after(of, failures).orElse(null);
        return of.prefersBackoff() ? failed.delayWithoutBackoff(delay) : failed.delay(delay);
    }

    /** Empty if the queue decides. */
    public static Optional<Duration> after(Subscription of, int failures) {
        return Optional.ofNullable(of.firstDelay()).map(first ->
            Duration.ofMillis((long) Math.min(Math.scalb((double) first.toMillis(), failures - 1), (double) of.maxDelay().toMillis())));
    }
}
