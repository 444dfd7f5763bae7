package dev.lockstep.client.internal;

import dev.lockstep.step.Ack;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.RetryTable;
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
        try {
            return switch (RetryTable.verdictOn(RetryTable.outcomeOf(result), 0)) {
                case ACK -> result.kind() == HandlerResult.Kind.COMPLETED ? ack
                    : onInvalid.apply("only a handler in the server can archive a message");
                case RETRY -> ack.failed("the handler asked for another attempt").delay(RetryTable.delayOf(result));
                case DEAD_LETTER -> ack.deadLetter(result.reason());
                case SNOOZE -> ack.retry().delay(RetryTable.delayOf(result));
                default -> ack.retry().delay(PAUSE);
            };
        } catch (IllegalArgumentException invalidDelay) {
            return ack.deadLetter(invalidDelay.getMessage());
        }
    }
}
