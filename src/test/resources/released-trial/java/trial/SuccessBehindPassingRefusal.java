package trial;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.step.Step;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/** A gateway answers 422 to the step of a successful job, for longer than the client's patience. */
public final class SuccessBehindPassingRefusal {
    public static void main(String[] args) throws Exception {
        WorkQueue queue = new WorkQueue(Map.of("retryLimit", 0)).push(0, 1);
        AtomicInteger steps = new AtomicInteger();
        AtomicInteger calls = new AtomicInteger();
        LockstepClient client = new LockstepClient(RuledGateway.start((request, body) ->
            body.contains("follow-up") && steps.incrementAndGet() <= 2 ? 422 : RuledGateway.PASS));
        client.patience(Duration.ZERO).consume(queue.subscription(), (message, delivery) -> {
            calls.incrementAndGet();
            return new Step().push(queue.name + "-next", "follow-up");
        });
        WorkQueue.await(() -> queue.state(0).matches("SETTLED|DEAD.*"));
        System.out.println("= " + queue.state(0) + ", calls: " + calls);
        System.exit(0);
    }
}
