package dev.lockstep.worker.counted;

import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.ListHandler;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Subscribe;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** Handlers that insert a row for each message and push it on. */
public final class CountedHandlers {
    public static final String TABLE = "create table counted_row (job text not null)";
    public static final int LIST = 4;

    private CountedHandlers() {
    }

    private static HandlerResult handle(List<Message> messages, HandlerContext context) {
        for (Message message : messages) {
            context.execute("insert into counted_row values (?)", message.transactionId());
            context.push(Push.to("next", new Json(message.payload())));
        }
        return HandlerResult.completed();
    }

    public abstract static class Single implements MessageHandler<Message> {
        @Override
        public HandlerResult onMessage(Message message, HandlerContext context) {
            return handle(List.of(message), context);
        }
    }

    @ApplicationScoped
    @QueueHandler(queue = "ordered", group = "g", subscription = Subscribe.ALL)
    public static class Ordered extends Single {
    }

    @ApplicationScoped
    @QueueHandler(queue = "work")
    public static class Work extends Single {
    }

    @ApplicationScoped
    @QueueHandler(queue = "lists", messagesPerTransaction = LIST)
    public static class Lists implements ListHandler<Message> {
        @Override
        public HandlerResult onMessages(List<Message> messages, HandlerContext context) {
            return handle(messages, context);
        }
    }
}
