package dev.lockstep.pop;

import dev.lockstep.step.Push;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Retry;
import dev.lockstep.worker.spi.Subscribe;
import jakarta.enterprise.context.ApplicationScoped;

/** Forwards its matches at their second attempt. */
@ApplicationScoped
@QueueHandler(queue = "regions", group = "north", subscription = Subscribe.ALL, where = "headers.region = 'north'",
    messagesPerTransaction = 3, retry = @Retry(delayMillis = 1))
public class NorthHandler implements MessageHandler<Message> {
    @Override
    public HandlerResult onMessage(Message message, HandlerContext context) {
        if (context.attempt() == 1) {
            throw new IllegalStateException("the first attempt");
        }
        context.push(Push.to(message.headers().get("to"), message.as(Integer.class)).header("attempt", "" + context.attempt()));
        return message.headers().containsKey("archive") ? HandlerResult.archived() : HandlerResult.completed();
    }
}
