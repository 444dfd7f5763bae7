package dev.lockstep.worker.bank;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Retry;
import dev.lockstep.worker.spi.Subscribe;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.sql.SQLException;

/** Takes money, and adds it up in a key. */
@ApplicationScoped
@QueueHandler(queue = "debits", group = "bank", subscription = Subscribe.ALL, concurrency = 2,
    retry = @Retry(delayMillis = 5, multiplier = 1, deadLetterOn = SecurityException.class))
public class DebitHandler implements MessageHandler<Debit> {
    @Inject
    private Teller teller;

    @Override
    public HandlerResult onMessage(Debit debit, HandlerContext context) throws SQLException {
        context.increment("debited", debit.account(), debit.amount());
        return teller.take(debit, context);
    }
}
