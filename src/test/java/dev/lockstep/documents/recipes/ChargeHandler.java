package dev.lockstep.documents.recipes;

import dev.lockstep.documents.recipes.ChargeHandler.Payment;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueDefinition;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Retry;
import jakarta.enterprise.context.ApplicationScoped;
import java.math.BigDecimal;

/** The handler of docs/retries.md. */
@ApplicationScoped
@QueueDefinition(name = "payments", options = "retryLimit=5")
@QueueHandler(queue = "payments", group = "billing", retry = @Retry(delayMillis = 1000, multiplier = 2))
public class ChargeHandler implements MessageHandler<Payment> {
    /** What is charged. */
    public record Payment(BigDecimal total) {
    }

    @Override
    public HandlerResult onMessage(Payment payment, HandlerContext context) {
        throw new IllegalStateException("the bank is down");
    }
}
