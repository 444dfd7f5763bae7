package dev.lockstep.client;

import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Callbacks for the tracing, metrics and logging of a consumer. They run on the handler's threads. */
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
     * Called when the server has confirmed that an outcome of the handler has dead-lettered a message. By default it logs a warning. A
     * message that expires or reaches {@code maxDeliveries} does not trigger this callback.
     *
     * @param reason the error of the dead letter
     * @param cause null if the handler has returned
     */
    default void onDeadLetter(ReceivedMessage message, String reason, @Nullable Throwable cause) {
        String root = cause == null ? "" : Failures.causes(cause).skip(1).reduce((outer, inner) -> inner)
            .map(inner -> ", caused by " + inner).orElse("");
        System.getLogger("dev.lockstep.client.Consumer").log(System.Logger.Level.WARNING, "Message " + message.message().transactionId()
            + " of queue " + message.message().queue() + " is a dead letter after attempt " + message.attempt() + ": " + reason + root);
    }
}
