package dev.lockstep.worker.bank;

import dev.lockstep.step.Push;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Retry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.SQLException;

/** Takes the money of a transfer, and passes it on. */
@ApplicationScoped
@QueueHandler(queue = "transfers", concurrency = 3,
    retry = @Retry(delayMillis = 5, multiplier = 1, deadLetterOn = SecurityException.class))
public class TransferHandler implements MessageHandler<Debit> {
    @Inject
    private Teller teller;

    @Override
    public HandlerResult onMessage(Debit debit, HandlerContext context) throws SQLException {
        context.increment("debited", debit.account(), debit.amount());
        context.push(Push.to("credits", debit).partition(debit.account()));
        context.push("fees", debit);
        return teller.take(debit, context);
    }
}
