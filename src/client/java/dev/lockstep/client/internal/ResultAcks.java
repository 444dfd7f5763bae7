package dev.lockstep.client.internal;

import dev.lockstep.step.Ack;
import dev.lockstep.worker.spi.HandlerResult;
import java.time.Duration;
import java.util.function.Function;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Translates the result of a handler outside the server into the ack that reports it. */
@NullMarked
public final class ResultAcks {
    /** The delay before a message is redelivered whose attempt does not count. */
    public static final Duration PAUSE = Duration.ofSeconds(1);

    private ResultAcks() {
    }

    /**
     * Returns the ack for a result.
     *
     * @param ack completes the message
     * @param onInvalid receives the reason if the result counts as a failure of the handler
     */
    public static Ack of(@Nullable HandlerResult result, Ack ack, Function<String, Ack> onInvalid) {
        if (result == null || result.kind() == null) {
            return onInvalid.apply("the handler returned no result");
        }
        return switch (result.kind()) {
            case COMPLETED -> ack;
            case RETRY -> delayed(ack.failed("the handler asked for another attempt"), result.delay(), ack);
            case DEAD_LETTER -> ack.deadLetter(result.reason());
            case ABANDON -> delayed(ack.retry(), result.isSnooze() ? result.delay() : PAUSE, ack);
            case ARCHIVED -> onInvalid.apply("only a handler in the server can archive a message");
        };
    }

    /** Checks the delay, because the constructor of a result does not. */
    private static Ack delayed(Ack outcome, Duration delay, Ack ack) {
        try {
            return outcome.delay(Duration.ofMillis(HandlerResult.requireDelay(delay).plusNanos(999_999).toMillis()));
        } catch (IllegalArgumentException invalid) {
            return ack.deadLetter(invalid.getMessage());
        }
    }
}
