package trial;

import dev.lockstep.client.ConsumerObserver;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.ReceivedMessage;
import java.lang.ref.WeakReference;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CountDownLatch;

/** Failures whose acks are slow do not keep their exceptions. If a lowered limit makes them dead letters, each still has a cause. */
public final class MemoryOfBatchedFailures {
    private static final int JOBS = 40;
    private static final int SLOTS = 4;

    public static void main(String[] args) throws Exception {
        WorkQueue queue = new WorkQueue(Map.of()).push(0, JOBS);
        CountDownLatch open = new CountDownLatch(1);
        LockstepClient client = new LockstepClient(RuledGateway.start((request, body) -> {
            if (request.getRequestURI().getPath().endsWith("/transaction")) {
                open.await();
            }
            return RuledGateway.PASS;
        }));
        Queue<Boolean> hasCause = new ConcurrentLinkedQueue<>();
        ConsumerObserver observer = new ConsumerObserver() {
            @Override
            public void onDeadLetter(ReceivedMessage dead, String reason, Throwable cause) {
                hasCause.add(cause != null && cause.getMessage().equals("job " + dead.message().payload()));
            }
        };
        Queue<WeakReference<Exception>> thrown = new ConcurrentLinkedQueue<>();
        client.consume(queue.subscription().concurrency(SLOTS).observer(observer).batchAcks(true), (message, delivery) -> {
            Exception failure = new IllegalStateException("job " + message.payload());
            thrown.add(new WeakReference<>(failure));
            throw failure;
        });
        WorkQueue.await(() -> thrown.size() == JOBS);
        System.gc();
        long reachable = thrown.stream().filter(failure -> !failure.refersTo(null)).count();
        System.out.println("reachable exceptions: " + reachable);
        System.out.println("= at most one exception for each slot: " + (reachable <= SLOTS));
        queue.client.configure(queue.name, Map.of("retryLimit", 0));
        open.countDown();
        WorkQueue.await(() -> hasCause.size() == JOBS);
        System.out.println("= dead letters with their cause: " + hasCause.stream().filter(has -> has).count());
        System.exit(0);
    }
}
