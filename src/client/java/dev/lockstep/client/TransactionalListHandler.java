package dev.lockstep.client;

import dev.lockstep.client.TransactionalHandler.Transaction;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Handles several messages of a {@link Consumer} in one call, in the transaction that acks them. */
@NullMarked
@FunctionalInterface
public interface TransactionalListHandler {
    /**
     * Handles messages that already wait: those of a work queue, or of one partition in their order. If a call for several has any other
     * outcome than success, it is undone and repeated for each message alone, and that costs no attempt.
     *
     * @param messages 1 to {@link Subscription#messagesPerTransaction}. A message that was delivered before comes alone
     * @return as {@link TransactionalHandler#onMessage}, whose exceptions have the same effect too
     */
    HandlerResult onMessages(List<Message> messages, Transaction transaction) throws Exception;
}
