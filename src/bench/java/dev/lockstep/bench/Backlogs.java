package dev.lockstep.bench;

import dev.lockstep.bench.Way.Shape;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The turns of a way to consume. Each fills the paused queue, and lasts from the first lease to the last stored ack. */
@NullMarked
final class Backlogs implements Way.Turns {
    private static final String SUM = """
        select coalesce(sum(%s), 0)
        from lockstep.queue q join lockstep.partition p on p.queue_id = q.id join lockstep.cursor c on c.partition_id = p.id
        where q.name = ?""";
    private static final String BEGUN = SUM.formatted("c.total_consumed + (c.lease_id is not null)::int");
    private static final String COMPLETED =
        SUM.formatted("c.total_consumed - (select count(*) from lockstep.open_message o where o.partition_id = p.id)");
    private static final int LEAST_JOBS = 48;
    /** Adding more would take much longer than running them. */
    private static final int MOST_BYTES = 25_000_000;
    /** A shorter turn says little about the rate. */
    private static final double SHORTEST_SECONDS = 0.025;
    private static final int JOBS_PER_CALL = 500;
    private static final int BYTES_PER_CALL = 2_000_000;

    interface Consumers {
        AutoCloseable start(Bench bench, String queue, int threads) throws Exception;
    }

    private final Bench bench;
    private final String queue;
    private final LockstepClient client;
    private final HandlerJobs pause;
    private final AutoCloseable consumers;
    /** Jobs a second in the last turn, by the length of the payload. */
    private final Map<Integer, Double> rates = new HashMap<>();
    private long added;

    Backlogs(Bench bench, String queue, Shape shape, Consumers consumers) throws Exception {
        this.bench = bench;
        this.queue = queue;
        this.client = bench.client();
        this.pause = new HandlerJobs(bench, queue, shape.isOrdered ? 1 : 0);
        this.consumers = consumers.start(bench, queue, shape.threads);
    }

    @Override
    public Totals take(String payload, Duration length) throws Exception {
        double wanted = rates.getOrDefault(payload.length(), 0.0) * length.toMillis() / 1000;
        int jobs = Math.max(LEAST_JOBS, Math.min(MOST_BYTES / payload.length(), (int) wanted));
        add(payload, jobs);
        try (CountWatch begun = new CountWatch(bench, BEGUN, queue); CountWatch completed = new CountWatch(bench, COMPLETED, queue)) {
            Usage before = bench.usage();
            pause.start();
            begun.await(found -> found > added - jobs);
            Totals done = completed.await(added, jobs, System.nanoTime()).using(bench.usage().minus(before));
            pause.stop();
            rates.put(payload.length(), jobs / Math.max(done.seconds(), SHORTEST_SECONDS));
            return done;
        }
    }

    private void add(String payload, int jobs) {
        Push push = Push.to(queue, payload);
        int perCall = Math.min(JOBS_PER_CALL, BYTES_PER_CALL / payload.length());
        for (int left = jobs; left > 0; left -= perCall) {
            Step step = new Step();
            for (int i = 0; i < Math.min(left, perCall); i++) {
                step.push(push);
            }
            client.apply(step);
        }
        added += jobs;
    }

    @Override
    public void close() throws Exception {
        consumers.close();
    }
}
