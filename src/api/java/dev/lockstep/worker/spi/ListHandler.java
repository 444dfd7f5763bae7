package dev.lockstep.worker.spi;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Handles several messages in one transaction. Like a {@link MessageHandler}, an implementation is a CDI bean with a scope, annotated with
 * {@link QueueHandler}. Its mode must be transactional. A class that implements both interfaces gets lists only.
 *
 * <p>A list has only one message if that message is redelivered, or comes from an ordered partition with limits or {@code maxDeliveries}.
 *
 * @param <T> what the handler gets: a type as which Jackson reads the payload, or {@link Message}
 */
@NullMarked
@FunctionalInterface
public interface ListHandler<T> {
    /**
     * Handles up to {@link QueueHandler#messagesPerTransaction} waiting messages, of a work queue or of one ordered partition.
     *
     * <p>{@code completed} and {@code archived} settle all of them. Any other result, an exception or a refused step rolls the transaction
     * back. Each message then comes again in a list of its own, and only there does a failure count as an attempt.
     *
     * @param messages at least one, in the order of their delivery
     * @param context only valid during this call. Its {@code message()} and {@code attempt()} are those of the first message
     */
    HandlerResult onMessages(List<T> messages, HandlerContext context) throws Exception;
}
