package dev.lockstep.bench;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.Subscription;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.function.IntConsumer;
import java.util.function.UnaryOperator;
import java.util.logging.Logger;
import org.jspecify.annotations.NullMarked;

/** Plain jobs for the client's {@code consume}, with the defaults for acks and prefetching unless the scenario sets others. */
@NullMarked
class ClientPlainJobs implements PlainJobs {
    private static final String GROUP = "plain";
    private static final int PER_CALL = 500;
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Logger LOG = Logger.getLogger("dev.lockstep.client.Consumer");

    record Job(int number, String pad) {
    }

    final String queue = "plain-" + UUID.randomUUID();
    final LockstepClient client;
    private final Bench bench;
    private final boolean isOrdered;
    private final UnaryOperator<Subscription> options;

    /** The queue is one ordered partition, or a work queue. */
    ClientPlainJobs(Bench bench, boolean isOrdered) {
        this(bench, isOrdered, UnaryOperator.identity());
    }

    ClientPlainJobs(Bench bench, boolean isOrdered, UnaryOperator<Subscription> options) {
        this.options = options;
        this.bench = bench;
        this.isOrdered = isOrdered;
        this.client = bench.client();
        client.configure(queue, Map.of("ordered", isOrdered, "retryLimit", 1000));
        // neither side logs a failed job
        LOG.setFilter(entry -> !entry.getMessage().startsWith("The handler of queue"));
    }

    @Override
    public void add(int jobs) {
        for (int first = 0; first < jobs; first += PER_CALL) {
            Step step = new Step();
            for (int number = first; number < Math.min(jobs, first + PER_CALL); number++) {
                step.push(Push.to(queue, new Job(number, Jobs.PAYLOAD)));
            }
            client.apply(step);
        }
    }

    @Override
    public AutoCloseable start(IntConsumer job) {
        Subscription subscription = Subscription.to(queue, GROUP).concurrency(isOrdered ? 1 : Jobs.AT_ONCE).backoff(RETRY, RETRY);
        return client.consume(options.apply(subscription), (message, delivery) -> {
            job.accept(message.as(Job.class).number());
            return null;
        });
    }

    @Override
    public boolean isOrdered() {
        return isOrdered;
    }

    @Override
    public long left() {
        return bench.postgres().number("""
            select sum(p.next_offset - c.total_consumed
                + (select count(*) from lockstep.open_message o where o.partition_id = p.id))
            from lockstep.queue q join lockstep.partition p on p.queue_id = q.id join lockstep.cursor c on c.partition_id = p.id
            where q.name = ?""", queue);
    }
}
