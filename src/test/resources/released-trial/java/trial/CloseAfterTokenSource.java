package trial;

import dev.lockstep.client.Consumer;
import dev.lockstep.client.LockstepClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;

/** An application closes its source of tokens while a job runs, and then closes the consumer. */
public final class CloseAfterTokenSource {
    public static void main(String[] args) throws Exception {
        for (boolean batches : List.of(false, true)) {
            WorkQueue queue = new WorkQueue(Map.of()).push(0, 1);
            CountDownLatch begun = new CountDownLatch(1);
            CountDownLatch closed = new CountDownLatch(1);
            LockstepClient client = queue.client.patience(Duration.ofMinutes(2)).token(() -> {
                if (closed.getCount() == 0) {
                    throw new IllegalStateException("the source of tokens is closed");
                }
                return null;
            });
            Consumer consumer = client.consume(queue.subscription().concurrency(1).batchAcks(batches), (message, delivery) -> {
                begun.countDown();
                closed.await();
                return null;
            });
            begun.await();
            closed.countDown();
            boolean hasEnded = WorkQueue.await(CompletableFuture.runAsync(consumer::close)::isDone);
            System.out.println("= batchAcks " + batches + ", closed in time: " + hasEnded);
        }
        System.exit(0);
    }
}
