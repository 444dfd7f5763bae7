package trial;

import dev.lockstep.client.LockstepClient;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;

/** Each job logs in on its thread. One login expires before the ack, and only the next call of the handler renews it. */
public final class TokenExpiresInJob {
    public static void main(String[] args) throws Exception {
        WorkQueue queue = new WorkQueue(Map.of()).push(0, 10);
        ThreadLocal<Boolean> hasExpired = ThreadLocal.withInitial(() -> false);
        AtomicBoolean isFirst = new AtomicBoolean(true);
        LockstepClient client = queue.client.patience(Duration.ofSeconds(1)).token(() -> {
            if (hasExpired.get()) {
                throw new IllegalStateException("the login has expired");
            }
            return null;
        });
        client.consume(queue.subscription().concurrency(1), (message, delivery) -> {
            hasExpired.set(isFirst.getAndSet(false));
            return null;
        });
        WorkQueue.await(() -> queue.states(0, 10).equals(Map.of("SETTLED", 10L)));
        System.out.println("= " + queue.states(0, 10));
        System.exit(0);
    }
}
