package dev.lockstep.worker.setup;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;

/** Is no bean. */
@QueueHandler(queue = "unscoped")
public class UnscopedHandler implements MessageHandler<Message> {
    @Override
    public HandlerResult onMessage(Message message, HandlerContext context) {
        return HandlerResult.completed();
    }
}
