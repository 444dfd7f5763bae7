package dev.lockstep.client;

import java.util.Objects;
import java.util.concurrent.ThreadFactory;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Starts the consumers of a client.
 *
 * @param threads for the handlers; null for platform threads
 */
@NullMarked
record Consumers(@Nullable ThreadFactory threads) {
    Consumer ofSteps(Calls calls, Subscription subscription, StepHandler handler) {
        Objects.requireNonNull(handler);
        if (subscription.messagesPerTransaction() > 1) {
            throw new IllegalArgumentException("a step has one message: messagesPerTransaction needs a DataSource or a Transactor");
        }
        // each step takes the next message
        ConsumerContext context = new ConsumerContext(calls, subscription.leaseAhead(false));
        return new Consumer(context, threads, false, assignment -> StepHandling.run(context, assignment, handler));
    }

    Consumer ofMessages(Calls calls, String schema, Subscription subscription, Transactor transactions, TransactionalHandler handler) {
        Objects.requireNonNull(handler);
        return start(calls, schema, subscription, transactions, (one, transaction) -> handler.onMessage(one.get(0), transaction), false);
    }

    Consumer ofLists(Calls calls, String schema, Subscription subscription, Transactor transactions, TransactionalListHandler handler) {
        return start(calls, schema, subscription, transactions, Objects.requireNonNull(handler), true);
    }

    private Consumer start(Calls calls, String schema, Subscription subscription, Transactor transactions, TransactionalListHandler handler,
                           boolean takesLists) {
        SqlFunctions sql = new SqlFunctions(schema);
        sql.requireIn(transactions);
        ConsumerContext context = new ConsumerContext(calls, subscription);
        return new Consumer(context, threads, takesLists,
            new TransactionalHandling(new AckingTransaction.Plan(context, sql, transactions, handler, takesLists)));
    }
}
