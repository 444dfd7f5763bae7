import dev.lockstep.client.Consumer;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.StepHandler.Delivery;
import dev.lockstep.client.Subscription;
import dev.lockstep.step.Expiry;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.worker.spi.Message;
import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;

/** A worker in Java, outside the server: takes orders, and commits each with its receipt in one step. */
public class Worker {
    record Order(BigDecimal total) {
    }

    public static void main(String[] args) {
        URI server = URI.create(System.getenv().getOrDefault("LOCKSTEP_URL", "http://localhost:6632"));
        LockstepClient lockstep = new LockstepClient(server, () -> System.getenv("LOCKSTEP_TOKEN"));
        Consumer consumer = lockstep.consume(Subscription.to("orders", "billing").concurrency(4), Worker::handle);
        Runtime.getRuntime().addShutdownHook(new Thread(consumer::close));
    }

    /** Returns what is committed with the ack. If it throws an exception, the order is delivered again. */
    static Step handle(Message message, Delivery delivery) {
        Order order = message.as(Order.class);
        if (order.total().signum() <= 0) {
            return new Step().ack(delivery.ack().deadLetter("nothing to pay"));
        }
        // a transactionId is unique only within its partition
        String name = message.partition() + ":" + message.transactionId();
        return new Step()
            .push(Push.to("receipts", order).transactionId("receipt-" + name))
            .put("paid", name, true, Expiry.after(Duration.ofDays(1)));
    }
}
