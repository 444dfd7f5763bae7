package dev.lockstep.progress;

import static org.junit.jupiter.api.Assertions.fail;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.awaitility.Awaitility;

/**
 * Waits for deliveries, and fails if they stall. A slow machine does not count as a stall: after a few seconds without progress, the watch
 * sends jobs through a new queue on the same nodes, one after the other. It fails only if the wait outlasts all of them.
 */
final class Watch {
    private static final Duration PATIENCE = Duration.ofSeconds(4);
    private static final int CONTROL_JOBS = 15;

    private final ProgressNodes nodes;
    private final DrawnQueue queue;
    private final String control = Broker.unique("control");

    Watch(ProgressNodes nodes, DrawnQueue queue) {
        this.nodes = nodes;
        this.queue = queue;
    }

    void awaitAll() {
        await(ledger -> ledger.owed().isEmpty());
    }

    void awaitStart(Job job) {
        await(ledger -> ledger.hasStarted(job));
    }

    private void await(Predicate<Ledger> isDone) {
        queue.groups.forEach(group -> group.ledger().beginWait());
        Awaitility.await().pollInSameThread().dontCatchUncaughtExceptions().atMost(Duration.ofMinutes(5)).until(() -> {
            queue.groups.forEach(this::check);
            return queue.groups.stream().map(Group::ledger).allMatch(isDone);
        });
    }

    private void check(Group group) {
        for (Ledger.Suspicion suspicion : suspicions(group)) {
            // a node may look once at each emptied partition, which costs a fraction of a control job
            if (outlasts(CONTROL_JOBS + queue.partitions / 3, () -> suspicions(group).contains(suspicion))) {
                List<Job> owed = group.ledger().owed();
                fail("In the group '%s', for %d s: %s. %d jobs wait, first %s".formatted(group.name(),
                    TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - suspicion.since()), suspicion.rule(), owed.size(),
                    owed.stream().limit(5).toList()));
            }
        }
    }

    /** If the groups share their limits, the deliveries to one may leave no place for another. */
    private List<Ledger.Suspicion> suspicions(Group group) {
        List<Group> sharing = queue.sharesLimits() ? queue.groups : List.of(group);
        return group.ledger().suspicions(sharing.stream().mapToLong(one -> one.ledger().idleSince()).max().orElseThrow(), PATIENCE);
    }

    /** Takes about as long as a few jobs do. */
    void letTimePass() {
        outlasts(3, () -> true);
    }

    private boolean outlasts(int controlJobs, BooleanSupplier goesOn) {
        for (int i = 0; i < controlJobs && goesOn.getAsBoolean(); i++) {
            Broker node = new Broker(nodes.all.get(i % 2).http());
            CompletableFuture<Http.Response> pop = node.popAsync(control, "wait=true&timeout=50000");
            node.push(control, null, null, i);
            node.ack(Broker.messages(pop.join()).get(0), "completed");
        }
        return goesOn.getAsBoolean();
    }
}
