package dev.lockstep.internal;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.ListHandler;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.MessageHandler;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Carries a list handler to the runtime, whose released types have a place only for a {@link MessageHandler}. */
@NullMarked
public record ListAdapter(ListHandler<Message> lists) implements MessageHandler<Message> {
    @Override
    public HandlerResult onMessage(Message message, HandlerContext context) throws Exception {
        return lists.onMessages(List.of(message), context);
    }
}
