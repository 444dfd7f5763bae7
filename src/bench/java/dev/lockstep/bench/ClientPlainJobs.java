package dev.lockstep.bench;

import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.Subscription;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.logging.Logger;
import org.jspecify.annotations.NullMarked;

/** Plain jobs for the client's {@code consume}. */
@NullMarked
class ClientPlainJobs implements PlainJobs {
    static final String GROUP = "plain";
    private static final String SAMPLED = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
    private static final int PER_CALL = 500;
    private static final int LEASED_PER_SECOND = 2500;
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Logger LOG = Logger.getLogger("dev.lockstep.client.Consumer");

    record Job(int number, String pad) {
    }

    /**
     * How the jobs are pushed and acked.
     *
     * @param partitions 0 for a work queue
     * @param isBatched whether the consumer sets {@code batchAcks} and {@code messagesPerAck}
     * @param isTraced whether each push belongs to a sampled trace
     */
    record Setup(int partitions, boolean isBatched, boolean isTraced) {
    }

    final Bench bench;
    final String queue = "plain-" + UUID.randomUUID();
    final Setup setup;
    private final LockstepClient client;

    ClientPlainJobs(Bench bench, Setup setup) {
        this.bench = bench;
        this.setup = setup;
        LockstepClient.Builder builder = LockstepClient.builder(URI.create("http://localhost:" + bench.httpPort()));
        this.client = (setup.isTraced() ? builder.traceparent(() -> SAMPLED) : builder).build();
        client.configure(queue, Map.of("ordered", setup.partitions() > 0, "retryLimit", 1000));
        // neither side logs a failed job
        LOG.setFilter(entry -> !entry.getMessage().startsWith("The handler of queue"));
    }

    @Override
    public void add(int jobs, int priorities) {
        int lowest = Push.DEFAULT_PRIORITY - priorities / 2;
        for (int first = 0; first < jobs; first += PER_CALL) {
            Step step = new Step();
            for (int number = first; number < Math.min(jobs, first + PER_CALL); number++) {
                Push job = Push.to(queue, new Job(number, Jobs.PAYLOAD)).priority(lowest + number % priorities);
                step.push(setup.partitions() > 1 ? job.partition("p" + number % setup.partitions()) : job);
            }
            client.apply(step);
        }
    }

    @Override
    public void abandon(int jobs) throws InterruptedException {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(5 + jobs / LEASED_PER_SECOND);
        int leased = 0;
        while (leased < jobs) {
            int seconds = (int) TimeUnit.NANOSECONDS.toSeconds(end - System.nanoTime());
            assertTrue(seconds > 0, "the machine is too slow to lease all jobs at once");
            leased += client.pop(Subscription.to(queue, GROUP).leaseSeconds(seconds), PER_CALL, RETRY).size();
        }
        TimeUnit.NANOSECONDS.sleep(end - System.nanoTime());
    }

    @Override
    public AutoCloseable start(IntConsumer job) {
        Subscription subscription = Subscription.to(queue, GROUP).concurrency(Jobs.AT_ONCE).backoff(RETRY, RETRY)
            .batchAcks(setup.isBatched());
        // only where it has an effect, so that work queues also run with libraries that lack it
        if (setup.isBatched() && setup.partitions() > 0) {
            subscription = subscription.messagesPerAck(100);
        }
        return client.consume(subscription, (message, delivery) -> {
            job.accept(message.as(Job.class).number());
            return null;
        });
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
