package dev.lockstep.worker.spi;

import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Carries a list handler to the runtime, which registers only a {@link MessageHandler}. For internal use. */
@NullMarked
public record ListAdapter(ListHandler<Message> lists) implements MessageHandler<Message> {
    @Override
    public HandlerResult onMessage(Message message, HandlerContext context) throws Exception {
        return lists.onMessages(List.of(message), context);
    }
}
