package dev.lockstep.worker.mapping;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Retry;
import jakarta.enterprise.context.ApplicationScoped;
import java.io.IOException;
import org.jspecify.annotations.NullMarked;

/** Reads a number with a mapper of its own, and does not catch its exception. */
@NullMarked
@ApplicationScoped
@QueueHandler(queue = OwnMapperHandler.QUEUE, mode = Mode.REGULAR, retry = @Retry(deadLetterOn = IOException.class))
public class OwnMapperHandler implements MessageHandler<Message> {
    public static final String QUEUE = "own-mapper";

    @Override
    public HandlerResult onMessage(Message message, HandlerContext context) throws IOException {
        new ObjectMapper().readValue(message.payload(), Integer.class);
        return HandlerResult.completed();
    }
}
