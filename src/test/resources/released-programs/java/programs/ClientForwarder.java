package programs;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.RemoteLockstep.Consuming;
import dev.lockstep.client.Subscription;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.worker.spi.HandlerResult;
import java.time.Duration;
import java.util.Map;
import javax.sql.DataSource;

/** Forwards each number twice: in a step, and then in a database transaction. */
final class ClientForwarder implements AutoCloseable {
    private final LockstepClient client;
    private final String result;
    private final Consuming steps;
    private final Consuming transactions;

    ClientForwarder(LockstepClient client, DataSource database, String result) {
        this.client = client;
        this.result = result;
        client.configure(result, Map.of());
        steps = client.consume(Subscription.to(result + "-in", "g"),
            (message, delivery) -> new Step().push(result + "-between", message.as(Integer.class)));
        transactions = client.consume(Subscription.to(result + "-between", "g").messagesPerTransaction(4), database, (message, work) -> {
            int number = message.as(Integer.class);
            client.push(work.connection(), Push.to(result, number));
            return Numbers.fails(result, number) ? HandlerResult.retry(Duration.ZERO) : HandlerResult.completed();
        });
    }

    void send(int number) {
        client.apply(new Step().push(result + "-in", number));
    }

    @Override
    public void close() {
        steps.close();
        transactions.close();
    }
}
