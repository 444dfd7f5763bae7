package trial;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.Subscription;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A new work queue for a program. Each job has its payload, a number, as its transaction id. */
final class WorkQueue {
    static final URI SERVER = URI.create(System.getProperty("lockstep.url"));

    final String name = "trial-" + UUID.randomUUID();
    final LockstepClient client = new LockstepClient(SERVER);

    WorkQueue(Map<String, ?> options) {
        Map<String, Object> all = new HashMap<>(options);
        all.put("ordered", false);
        client.configure(name, all);
    }

    Step jobs(int from, int until) {
        Step step = new Step();
        IntStream.range(from, until).forEach(job -> step.push(Push.to(name, job).transactionId("" + job)));
        return step;
    }

    WorkQueue push(int from, int until) {
        client.apply(jobs(from, until));
        return this;
    }

    Subscription subscription() {
        return Subscription.to(name, "").backoff(Duration.ofMillis(10), Duration.ofMillis(10));
    }

    String state(int job) {
        return client.jobs().status(name, "" + job).state().name();
    }

    Map<String, Long> states(int from, int until) {
        return IntStream.range(from, until).boxed().collect(Collectors.groupingBy(this::state, TreeMap::new, Collectors.counting()));
    }

    /** Waits up to a minute, and returns whether the condition holds. */
    static boolean await(BooleanSupplier condition) throws InterruptedException {
        long start = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - start > TimeUnit.MINUTES.toNanos(1)) {
                return false;
            }
            Thread.sleep(50);
        }
        return true;
    }
}
