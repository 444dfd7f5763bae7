package dev.lockstep.worker.setup;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.Message;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueDefinition;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Scheduled;
import jakarta.enterprise.context.ApplicationScoped;

/** Declares an encrypted work queue, and a schedule without a payload. */
@ApplicationScoped
@QueueDefinition(name = "declared-sealed", options = {"encryptionEnabled=true", "ordered=false", "retryLimit=7"})
@QueueHandler(queue = "declared-sealed")
@Scheduled(name = "sealed-report", cron = "0 0 29 2 *")
public class SealedReports implements MessageHandler<Message> {
    @Override
    public HandlerResult onMessage(Message message, HandlerContext context) {
        return HandlerResult.completed();
    }
}
