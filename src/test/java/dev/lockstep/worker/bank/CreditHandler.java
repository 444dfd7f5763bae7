package dev.lockstep.worker.bank;

import dev.lockstep.step.Expiry;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.MessageHandler;
import dev.lockstep.worker.spi.Mode;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Retry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Adds up what was transferred, in regular mode, and passes it on. */
@ApplicationScoped
@QueueHandler(queue = "credits", mode = Mode.REGULAR, concurrency = 2, maxInFlight = 6, retry = @Retry(delayMillis = 5, multiplier = 1))
public class CreditHandler implements MessageHandler<Debit> {
    @Inject
    private Calls calls;

    @Override
    public HandlerResult onMessage(Debit debit, HandlerContext context) {
        context.add(new Step().key(KeyOperation.increment("credited", debit.account(), debit.amount(), Expiry.NEVER))
            .push(Push.to("statements", debit).partition(debit.account())));
        return Teller.result(calls.nextEnding("credit", debit));
    }
}
