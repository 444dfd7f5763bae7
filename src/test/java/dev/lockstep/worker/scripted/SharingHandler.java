package dev.lockstep.worker.scripted;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Retry;
import dev.lockstep.worker.spi.Subscribe;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Runs scripts, several in a transaction. */
@ApplicationScoped
@QueueHandler(queue = "quiet-sharing", group = "workers", subscription = Subscribe.ALL, messagesPerTransaction = 4,
    retry = @Retry(delayMillis = 40, multiplier = 1))
public class SharingHandler implements MessageHandler<Message> {
    @Inject
    private Script script;

    @Override
    public HandlerResult onMessage(Message message, HandlerContext context) throws Exception {
        return script.run(message, context);
    }
}
