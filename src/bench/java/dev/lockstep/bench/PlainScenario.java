package dev.lockstep.bench;

import dev.lockstep.bench.PlainJobs.Side;
import dev.lockstep.bench.PlainTurn.Backlog;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.NullMarked;

/** Runs empty jobs without a transaction, alternating between Lockstep and a peer that keeps the same order. */
@NullMarked
record PlainScenario(String name, Side product, String against, Callable<Side> peer) implements Scenario {
    static final String ARTEMIS = "Artemis, one consumer";
    static final String ARTEMIS_100 = "Artemis, 100 per ack";
    static final Side CLIENT = bench -> new ClientPlainJobs(bench, false);
    static final Side PARTITION = bench -> new ClientPlainJobs(bench, true);
    /** A crash repeats as many jobs as with the peer that acks every 100. */
    static final Side PARTITION_100 = bench -> new ClientPlainJobs(bench, true, subscription -> subscription.messagesPerAck(100));
    /** Only the profile {@code bench} has the peers' libraries, and compiles their classes. */
    static final Side SCHEDULER = bench -> (PlainJobs) Class.forName(Jobs.class.getPackageName() + ".SchedulerPlainJobs")
        .getDeclaredConstructor(Bench.class).newInstance(bench);
    private static final int LEAST_JOBS = 500;
    /** Adding more would take much longer than running them. */
    private static final int MOST_JOBS = 100_000;
    /** Jobs a second in the last turn of each side. */
    private static final Map<Side, Double> RATES = new HashMap<>();

    static List<PlainScenario> all() {
        return List.of(new PlainScenario("plain-client", CLIENT, JobScenario.SCHEDULER, () -> SCHEDULER),
            new PlainScenario("plain-partition", PARTITION, ARTEMIS, () -> artemis(1)),
            new PlainScenario("plain-partition-100", PARTITION_100, ARTEMIS_100, () -> artemis(100)));
    }

    private static Side artemis(int messagesPerAck) throws ReflectiveOperationException {
        return (Side) Class.forName(Jobs.class.getPackageName() + ".ArtemisInOrder").getDeclaredConstructor(int.class)
            .newInstance(messagesPerAck);
    }

    @Override
    public Result measure(Bench bench) throws Exception {
        WarmUp.run(bench, name, length -> turn(bench, product, length));
        Side other = peer.call();
        try {
            WarmUp.run(bench, against, length -> turn(bench, other, length));
            Totals products = Totals.none();
            Totals peers = Totals.none();
            for (int i = 0; i < bench.options().slices(); i++) {
                products = products.plus(turn(bench, product, bench.options().slice()));
                peers = peers.plus(turn(bench, other, bench.options().slice()));
            }
            return Result.of(name, "jobs", against, Jobs.AT_ONCE, products, peers);
        } finally {
            other.close();
        }
    }

    /** Runs enough jobs to take about {@code length}. */
    static Totals turn(Bench bench, Side side, Duration length) throws Exception {
        int jobs = (int) Math.max(LEAST_JOBS, Math.min(MOST_JOBS, RATES.getOrDefault(side, 0.0) * length.toMillis() / 1000));
        Totals totals = PlainTurn.take(bench, side, Backlog.calm(jobs)).fromFirstJob();
        RATES.put(side, totals.items() / totals.seconds());
        return totals;
    }
}
