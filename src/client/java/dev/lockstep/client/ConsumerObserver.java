package dev.lockstep.client;

import dev.lockstep.client.internal.consumer.ConsumerContext;
import dev.lockstep.internal.Causes;
import dev.lockstep.step.AckError;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Callbacks for the tracing, metrics and logging of a consumer. They run on the handler's threads, except for those of slow and
 * interrupted calls.
 */
@NullMarked
public interface ConsumerObserver {
    /**
     * Wraps each call of the handler, inside its transaction if it has one. An implementation must make the call once, and pass on its
     * result or exception.
     *
     * @param messages one, unless the handler takes a list
     */
    default <T> T aroundCall(List<ReceivedMessage> messages, Callable<T> call) throws Exception {
        return call.call();
    }

    /**
     * Called when the server has confirmed that an outcome of the handler has dead-lettered a message. By default it logs an error. A
     * message that expires or reaches {@code maxDeliveries} does not trigger this callback.
     *
     * @param reason the error of the dead letter
     * @param cause null if the handler has returned
     */
    default void onDeadLetter(ReceivedMessage message, String reason, @Nullable Throwable cause) {
        String root = cause == null ? "" : Causes.of(cause).skip(1).reduce((outer, inner) -> inner)
            .map(inner -> ", caused by " + (AckError.mayQuotePayload(cause) ? inner.getClass().getName() : inner)).orElse("");
        System.getLogger("dev.lockstep.client.Consumer").log(System.Logger.Level.ERROR, "Message " + message.message().transactionId()
            + " of queue " + message.message().queue() + " is a dead letter after attempt " + message.attempt() + ": " + reason + root);
    }

    /** The age at which a running call is reported to {@link #onSlowCall}. */
    default Duration slowCallThreshold() {
        return Duration.ofMinutes(5);
    }

    /**
     * Called once for a call that may hang. By default it logs a warning. It must return quickly, because its thread also enforces
     * timeouts.
     *
     * @param stack has the current stack trace of the handler's thread
     */
    default void onSlowCall(List<ReceivedMessage> messages, Duration age, Throwable stack) {
        ConsumerContext.LOG.log(System.Logger.Level.WARNING, "The handler of queue " + messages.getFirst().message().queue()
            + " has been running for " + age.toSeconds() + " s with message " + messages.getFirst().message().transactionId(), stack);
    }

    /** Called when a stop has interrupted a call, whose messages are then redelivered. By default it logs a warning. */
    default void onInterrupt(List<ReceivedMessage> messages) {
        ConsumerContext.LOG.log(System.Logger.Level.WARNING, "The stop has interrupted the handler of queue "
            + messages.getFirst().message().queue() + " with message " + messages.getFirst().message().transactionId());
    }
}
