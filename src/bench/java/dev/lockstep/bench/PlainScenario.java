package dev.lockstep.bench;

import dev.lockstep.bench.PlainJobs.Side;
import dev.lockstep.bench.PlainTurn.Backlog;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** Runs empty jobs without a transaction, alternating between Lockstep and db-scheduler. */
@NullMarked
record PlainScenario(String name, Side product) implements Scenario {
    static final Side CLIENT = client(false, false);
    static final Side PARTITION = client(true, false);
    /** Only the profile {@code bench} has the peer's library, and compiles this class. */
    static final Side SCHEDULER = bench -> (PlainJobs) Class.forName(Jobs.class.getPackageName() + ".SchedulerPlainJobs")
        .getDeclaredConstructor(Bench.class).newInstance(bench);
    private static final int LEAST_JOBS = 500;
    /** Jobs a second in the last turn of each side. */
    private static final Map<Side, Double> RATES = new HashMap<>();

    static List<PlainScenario> all() {
        return List.of(new PlainScenario("plain-client", CLIENT),
            new PlainScenario("plain-client-batched", client(false, true)),
            new PlainScenario("plain-partition", PARTITION),
            new PlainScenario("plain-partition-batched", client(true, true)));
    }

    private static Side client(boolean isOrdered, boolean isBatched) {
        return bench -> new ClientPlainJobs(bench, isOrdered, isBatched);
    }

    @Override
    public Needs needs() {
        return Needs.SERVER;
    }

    @Override
    public Result measure(Bench bench) throws Exception {
        warmUp(bench, product);
        Totals products = Totals.none();
        Totals peers = Totals.none();
        for (int i = 0; i < bench.options().slices(); i++) {
            products = products.plus(turn(bench, product, bench.options().slice()));
            peers = peers.plus(turn(bench, SCHEDULER, bench.options().slice()));
        }
        return Result.of(name, "jobs", JobScenario.SCHEDULER, Jobs.AT_ONCE, products, peers);
    }

    /** Warms up both the given side and db-scheduler. */
    static void warmUp(Bench bench, Side product) throws Exception {
        for (Side side : List.of(product, SCHEDULER)) {
            Duration longest = RATES.containsKey(side) ? bench.options().warmUp() : bench.options().firstWarmUp();
            WarmUp.run(bench, longest, length -> turn(bench, side, length));
        }
    }

    /** Runs enough jobs to take about {@code length}. */
    static Totals turn(Bench bench, Side side, Duration length) throws Exception {
        int jobs = (int) Math.max(LEAST_JOBS, RATES.getOrDefault(side, 0.0) * length.toMillis() / 1000);
        Totals totals = PlainTurn.take(bench, side, Backlog.calm(jobs)).fromFirstJob();
        RATES.put(side, totals.items() / totals.seconds());
        return totals;
    }
}
