package dev.lockstep.client;

import dev.lockstep.step.Ack;
import dev.lockstep.worker.spi.Message;
import org.jspecify.annotations.NullMarked;

/**
 * A popped message.
 *
 * @param attempt how often it has been delivered, starting at 1
 * @param ack the ack to add to a step to complete the message
 */
@NullMarked
public record ReceivedMessage(Message message, int attempt, Ack ack) {
}
