package trial;

import dev.lockstep.client.LockstepClient;
import java.util.Map;
import java.util.stream.IntStream;

/** A thread without a token does not hold up the jobs whose acks share its step. */
public final class TokenInSharedStep {
    public static void main(String[] args) throws Exception {
        WorkQueue queue = new WorkQueue(Map.of()).push(0, 96);
        ThreadLocal<Boolean> isUnknown = ThreadLocal.withInitial(() -> false);
        LockstepClient client = queue.client.token(() -> {
            if (isUnknown.get()) {
                throw new IllegalStateException("unknown tenant");
            }
            return null;
        });
        client.consume(queue.subscription().concurrency(64), (message, delivery) -> {
            isUnknown.set(Integer.parseInt(message.payload()) % 3 == 0);
            return null;
        });
        boolean areSettled =
            WorkQueue.await(() -> IntStream.range(0, 96).allMatch(job -> job % 3 == 0 || queue.state(job).equals("SETTLED")));
        System.out.println("= all jobs of known tenants are settled: " + areSettled);
        System.exit(0);
    }
}
