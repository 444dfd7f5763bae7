package dev.lockstep.bench;

import dev.lockstep.testing.ServerProcess;
import java.nio.file.Path;

/** Another build of Lockstep, on a PostgreSQL of its own. It is the other side in scenarios of HTTP calls. */
final class Baseline implements AutoCloseable {
    private final ServerProcess server;
    private final Bench bench;

    Baseline(BenchOptions options, Path checkout) {
        server = Bench.prepared(options, ServerProcess.builtIn(checkout.resolve("target"), "bench-baseline")).start();
        bench = Bench.of(options, server);
    }

    Bench bench() {
        return bench;
    }

    /** The scenario with this build as its other side, or as it is if it has no calls in a loop. */
    Result measure(Scenario scenario, Bench own) throws Exception {
        if (scenario instanceof ByTurns turns) {
            return turns.measureBeside(own, bench);
        }
        Scenario twin = Scenarios.all().stream().filter(other -> other.name().equals(scenario.name())).findFirst().orElseThrow();
        return scenario instanceof ClosedLoop loop ? loop.measure(own, bench, ((ClosedLoop) twin).sides()) : scenario.measure(own);
    }

    @Override
    public void close() {
        server.close();
    }
}
