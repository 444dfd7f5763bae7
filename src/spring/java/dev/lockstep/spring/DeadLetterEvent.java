package dev.lockstep.spring;

import dev.lockstep.worker.spi.Message;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Signals that a listener's message has become a dead letter. After the server has stored the dead letter, the event is published on the
 * listener's thread, or for JMS on a background thread, outside any transaction. A crash in between loses the event, but not the dead
 * letter.
 *
 * @param listener the bean and the method, such as {@code shop.pay}
 * @param group empty if the listener has none
 * @param attempts how often the message was delivered
 * @param reason the error of the dead letter
 * @param cause what the last attempt has thrown; null if it has returned a result, or the payload cannot be read
 */
@NullMarked
public record DeadLetterEvent(String listener, String group, Message message, int attempts, String reason, @Nullable Throwable cause) {
}
