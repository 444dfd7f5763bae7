package dev.lockstep.worker.setup;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.ListHandler;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.enterprise.context.ApplicationScoped;
import java.util.List;

/** Takes lists, but has no transaction. */
@ApplicationScoped
@QueueHandler(queue = "regular-lists", mode = Mode.REGULAR)
public class RegularListHandler implements ListHandler<Message> {
    @Override
    public HandlerResult onMessages(List<Message> messages, HandlerContext context) {
        return HandlerResult.completed();
    }
}
