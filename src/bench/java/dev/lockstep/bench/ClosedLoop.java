package dev.lockstep.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * A scenario whose two sides run in alternating slices, so that other load on the machine affects both.
 *
 * @param name the name
 * @param connections the number of workers of each side
 * @param sides the work
 */
record ClosedLoop(String name, int connections, Comparison sides) implements Scenario {

    @Override
    public Needs needs() {
        return Needs.FILLED_SERVER;
    }

    @Override
    public Result measure(Bench bench) throws Exception {
        return measure(bench, bench, null);
    }

    @Override
    public Result measureBeside(Bench own, Bench baseline) throws Exception {
        Scenario twin = Scenarios.all().stream().filter(other -> other.name().equals(name)).findFirst().orElseThrow();
        return measure(own, baseline, ((ClosedLoop) twin).sides());
    }

    /** @param twin the same work for another build, which is then the other side; else null */
    private Result measure(Bench bench, Bench others, Comparison twin) throws Exception {
        sides.prepare(bench);
        if (twin != null) {
            twin.prepare(others);
        }
        List<Worker> product = new ArrayList<>();
        List<Worker> limit = new ArrayList<>();
        try {
            for (int i = 0; i < connections; i++) {
                product.add(sides.product(bench, i));
                limit.add(twin == null ? sides.limit(bench, i) : twin.product(others, i));
            }
            return measure(bench, product, others, limit);
        } finally {
            for (Worker worker : product) {
                worker.close();
            }
            for (Worker worker : limit) {
                worker.close();
            }
        }
    }

    private Result measure(Bench bench, List<Worker> product, Bench others, List<Worker> limit) throws Exception {
        Totals products = Totals.none();
        Totals limits = Totals.none();
        WarmUp.run(bench, name, length -> slice(bench, product, length));
        WarmUp.run(others, "the reference", length -> slice(others, limit, length));
        for (int i = 0; i < bench.options().slices(); i++) {
            products = products.plus(slice(bench, product, bench.options().slice()));
            limits = limits.plus(slice(others, limit, bench.options().slice()));
        }
        return Result.of(name, sides.unit(), bench.equals(others) ? "limit" : "baseline", connections, products, limits);
    }

    /** Runs one slice of one side. */
    Totals slice(Bench bench, List<Worker> workers, Duration length) throws Exception {
        Usage before = bench.usage();
        Totals done = Load.closedLoop(workers, length);
        return done.using(bench.usage().minus(before));
    }
}
