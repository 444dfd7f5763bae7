package trial;

import dev.lockstep.client.Consumer;
import dev.lockstep.client.LockstepClient;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;

/** Failed jobs are retried while a gateway holds the batched acks of successful jobs. */
public final class FailuresBesideSlowAcks {
    public static void main(String[] args) throws Exception {
        WorkQueue queue = new WorkQueue(Map.of()).push(0, 20);
        CountDownLatch open = new CountDownLatch(1);
        LockstepClient client = new LockstepClient(RuledGateway.start((request, body) -> {
            if (request.getRequestURI().getPath().endsWith("/ack/batch")) {
                open.await();
            }
            return RuledGateway.PASS;
        }));
        CountDownLatch retried = new CountDownLatch(10);
        Consumer consumer = client.consume(queue.subscription().concurrency(4).batchAcks(true), (message, delivery) -> {
            if (delivery.attempt() > 1) {
                retried.countDown();
            } else if (Integer.parseInt(message.payload()) % 2 == 1) {
                throw new IllegalStateException("not yet");
            }
            return null;
        });
        System.out.println("= retried while the acks wait: " + retried.await(60, TimeUnit.SECONDS));
        open.countDown();
        consumer.close();
        System.out.println("= " + queue.states(0, 20));
        System.exit(0);
    }
}
