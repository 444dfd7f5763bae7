package dev.lockstep.progress;

import dev.lockstep.progress.app.Outcome;
import dev.lockstep.progress.app.TestLink;
import dev.lockstep.testing.Broker;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** A message, and what its consumers do with it. A scene sets the fields before it pushes the job. */
final class Job {
    static final String DEFAULT = "Default";

    final String id;
    final String partition;
    final String customer;
    int priority = 4;
    long delayMillis;
    long ttlMillis;
    boolean matchesFilter = true;
    /** The outcome of the first delivery to each group. Later deliveries complete the job. */
    Outcome firstOutcome = Outcome.COMPLETE;
    /** A group gives the job back until it has finished this other job. */
    Optional<Job> awaited = Optional.empty();
    /** Whether the job need not start: it may be gone, it is not due in this test, or a limit holds it back. */
    volatile boolean isExcused;

    Job(String id, String partition, String customer) {
        this.id = id;
        this.partition = partition;
        this.customer = customer;
    }

    Map<String, Object> item(String queue) {
        Map<String, Object> item = new HashMap<>(Broker.item(queue, partition, id, Map.of("customer", customer, "wanted", matchesFilter)));
        item.putAll(Map.of("priority", priority, "headers", Map.of(TestLink.JOB, id)));
        if (delayMillis > 0) {
            item.put("delayMs", delayMillis);
        }
        if (ttlMillis > 0) {
            item.put("ttlMs", ttlMillis);
        }
        return item;
    }

    @Override
    public String toString() {
        return "%s (%s, customer %s, priority %d, %s)".formatted(id, partition, customer, priority, firstOutcome);
    }
}
