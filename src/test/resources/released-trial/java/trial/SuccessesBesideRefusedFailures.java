package trial;

import dev.lockstep.client.LockstepClient;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Semaphore;

/** Successful jobs are acked while a gateway refuses the error texts of a few failures. */
public final class SuccessesBesideRefusedFailures {
    public static void main(String[] args) throws Exception {
        WorkQueue queue = new WorkQueue(Map.of());
        LockstepClient client =
            new LockstepClient(RuledGateway.start((request, body) -> body.contains("SELECT") ? 403 : RuledGateway.PASS));
        Semaphore calls = new Semaphore(0);
        client.patience(Duration.ofMinutes(2)).consume(queue.subscription().concurrency(16).batchAcks(true), (message, delivery) -> {
            calls.release();
            if (Integer.parseInt(message.payload()) < 5) {
                throw new IllegalStateException("bad SQL grammar [SELECT * FROM orders]");
            }
            return null;
        });
        for (int job = 0; job < 5; job++) {
            queue.push(job, job + 1);
            calls.acquire();
            // gives each failure a batch of its own
            Thread.sleep(300);
        }
        queue.push(5, 15);
        WorkQueue.await(() -> queue.states(5, 15).equals(Map.of("SETTLED", 10L)));
        System.out.println("= successful jobs: " + queue.states(5, 15));
        System.exit(0);
    }
}
