package dev.lockstep.worker.setup;

import dev.lockstep.step.Push;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.enterprise.context.ApplicationScoped;
import java.time.OffsetDateTime;
import java.util.Optional;

/** Pushes what it has read. */
@ApplicationScoped
@QueueHandler(queue = "echoes", messagesPerTransaction = 2)
public class EchoHandler implements MessageHandler<EchoHandler.Echo> {
    public record Echo(String replyTo, OffsetDateTime at, Optional<String> note) {
    }

    @Override
    public HandlerResult onMessage(Echo echo, HandlerContext context) {
        context.push(Push.to(echo.replyTo(), echo));
        return HandlerResult.completed();
    }
}
