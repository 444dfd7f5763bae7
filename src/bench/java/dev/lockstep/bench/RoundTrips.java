package dev.lockstep.bench;

import dev.lockstep.testing.CountingProxy;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * Counts the server's round trips to the database in a pass of its own. The proxy that counts them needs CPU, so it must not run while
 * durations are measured.
 */
final class RoundTrips {
    private static final Duration WARM_UP = Duration.ofMillis(1500);
    private static final Duration COUNTED = Duration.ofSeconds(2);
    private static final Duration IDLE = Duration.ofSeconds(3);
    private static final int SOURCE_MESSAGES = 200;

    private final Bench bench;
    private final CountingProxy proxy;

    private RoundTrips(Bench bench, CountingProxy proxy) {
        this.bench = bench;
        this.proxy = proxy;
    }

    /**
     * Counts them.
     *
     * @return round trips for each operation, by scenario, without those of the idle server
     */
    static Map<String, Double> count(BenchOptions options, List<Scenario> scenarios) throws Exception {
        TestDatabase database = TestDatabase.create("bench-round-trips");
        try (CountingProxy proxy = CountingProxy.to(database.port());
                ServerProcess server = ServerProcess.named("bench-round-trips").on(database)
                        .with("LOCKSTEP_PG_PORT", Integer.toString(proxy.port())).start()) {
            Bench bench = new Bench(options, server.httpPort(), database, server.pid(), 0);
            bench.fillSource(SOURCE_MESSAGES);
            return new RoundTrips(bench, proxy).countAll(scenarios);
        }
    }

    private Map<String, Double> countAll(List<Scenario> scenarios) throws Exception {
        double idlePerSecond = idlePerSecond();
        Map<String, Double> counts = new HashMap<>();
        for (Scenario scenario : scenarios) {
            if (scenario.inShortMode() && scenario instanceof ClosedLoop loop) {
                counts.put(loop.name(), count(loop, idlePerSecond));
            }
        }
        return counts;
    }

    private double idlePerSecond() {
        long before = proxy.roundTrips();
        LockSupport.parkNanos(IDLE.toNanos());
        return (double) (proxy.roundTrips() - before) / IDLE.toSeconds();
    }

    private double count(ClosedLoop loop, double idlePerSecond) throws Exception {
        loop.sides().prepare(bench);
        List<Worker> workers = new ArrayList<>();
        for (int i = 0; i < loop.connections(); i++) {
            workers.add(loop.sides().product(bench, i));
        }
        Load.closedLoop(workers, WARM_UP);
        long before = proxy.roundTrips();
        Totals done = Load.closedLoop(workers, COUNTED);
        double own = proxy.roundTrips() - before - idlePerSecond * done.seconds();
        for (Worker worker : workers) {
            worker.close();
        }
        return Math.max(0, own / done.operations());
    }
}
