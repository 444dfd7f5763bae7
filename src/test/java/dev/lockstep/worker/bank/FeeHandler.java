package dev.lockstep.worker.bank;

import dev.lockstep.worker.spi.HandlerContext;
import dev.lockstep.worker.spi.HandlerResult;
import dev.lockstep.worker.spi.ListHandler;
import dev.lockstep.worker.spi.QueueDefinition;
import dev.lockstep.worker.spi.QueueHandler;
import dev.lockstep.worker.spi.Retry;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Books the fee of each transfer, from a work queue and in lists. */
@ApplicationScoped
@QueueDefinition(name = "fees", options = "ordered=false")
@QueueHandler(queue = "fees", concurrency = 2, messagesPerTransaction = 5, retry = @Retry(delayMillis = 5, multiplier = 1))
public class FeeHandler implements ListHandler<Debit> {
    @Inject
    private Calls calls;

    @Override
    public HandlerResult onMessages(List<Debit> debits, HandlerContext context) {
        HandlerResult result = HandlerResult.completed();
        for (Debit debit : debits) {
            context.execute("insert into bank_fee values (?, ?)", debit.account(), debit.id());
            context.increment("fees", "all", 1);
            context.increment("charged", debit.account(), debit.amount());
            result = Teller.result(calls.nextEnding("fee", debit));
            if (!HandlerResult.completed().equals(result) && !HandlerResult.archived().equals(result)) {
                return result;
            }
        }
        return result;
    }
}
