package dev.lockstep.client;

import dev.lockstep.client.StepHandler.Delivery;
import dev.lockstep.step.Step;
import dev.lockstep.worker.spi.Message;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Handles several messages of a {@link Consumer} in one call, and returns one step for all of them. */
@NullMarked
@FunctionalInterface
public interface StepListHandler {
    /**
     * Handles messages of a work queue, or of one partition in order. A list of several messages succeeds as a whole. If the handler
     * throws, or its step is refused, pushes one {@code transactionId} twice or has another outcome than success for one of them, no
     * attempt is counted, and each message comes again in a list of its own.
     *
     * @param messages 1 to {@link Subscription#messagesPerTransaction}. A redelivered message always comes alone
     * @param delivery has the attempt and the ack of the first message
     * @return what is committed together with the acks of all messages; null for the acks alone
     * @throws Exception has the same effect as in {@link StepHandler#onMessage} if the list has one message
     */
    @Nullable Step onMessages(List<Message> messages, Delivery delivery) throws Exception;
}
