package dev.lockstep.platform.database.orders;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.enterprise.context.ApplicationScoped;

@ApplicationScoped
@QueueHandler(queue = "orders", group = "mail")
public class MailHandler implements MessageHandler<Message> {
    @Override
    public HandlerResult onMessage(Message message, HandlerContext context) {
        return HandlerResult.completed();
    }
}
