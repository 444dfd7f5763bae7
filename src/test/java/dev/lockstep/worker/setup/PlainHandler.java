package dev.lockstep.worker.setup;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueDefinition;
import dev.lockstep.worker.spi.QueueHandler;
import jakarta.enterprise.context.ApplicationScoped;

/** Declares that its queue is not encrypted. */
@ApplicationScoped
@QueueDefinition(name = "declared-plain", options = {"encryptionEnabled=false", "retryLimit=7"})
@QueueHandler(queue = "declared-plain")
public class PlainHandler implements MessageHandler<PlainHandler.Patient> {
    public record Patient(int age) {
    }

    @Override
    public HandlerResult onMessage(Patient patient, HandlerContext context) {
        return HandlerResult.completed();
    }
}
