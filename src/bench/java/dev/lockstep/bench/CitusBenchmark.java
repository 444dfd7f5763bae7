package dev.lockstep.bench;

import dev.lockstep.testing.CitusCluster;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.worker.passing.PassingHandler;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * Pushes, steps and handlers through the coordinator of a {@link CitusCluster} on this machine, by turns with a second server. That one has
 * a database without Citus in the coordinator's PostgreSQL, so version and settings are the same. Each scenario has two lines: in the
 * first, the database's CPU is that of the coordinator, and in the second that of the worker.
 */
class CitusBenchmark {
    private static final String PLAIN = "lockstep_bench_plain";
    private static final String POSTMASTER = "select split_part(pg_read_file('postmaster.pid'), chr(10), 1)";
    private static final int CONNECTIONS = 16;

    private final BenchOptions options = BenchOptions.of(System::getProperty);
    private final CitusCluster cluster = new CitusCluster();
    private final List<Result> results = new ArrayList<>();
    private Bench coordinator;
    private Bench worker;
    private Bench plain;

    /** The work of one server. The bench says whose resources count. */
    private interface Side {
        Totals slice(Bench bench, Duration length) throws Exception;
    }

    @Test
    void run() throws Exception {
        TestDatabase database = cluster.database();
        cluster.createCell();
        cluster.distribute();
        database.execute("create database " + PLAIN);
        TestDatabase other = TestDatabase.at(database.url().replace("/" + database.name() + "?", "/" + PLAIN + "?"));
        try (ServerProcess first = start("bench-citus", database); ServerProcess second = start("bench-plain", other)) {
            coordinator = new Bench(options, first.httpPort(), database, first.pid(), database.number(POSTMASTER));
            worker = new Bench(options, first.httpPort(), database, first.pid(), Long.parseLong(cluster.askWorker(POSTMASTER)));
            plain = new Bench(options, second.httpPort(), other, second.pid(), coordinator.postmasterPid());
            measureAll();
        } finally {
            database.execute("drop database " + PLAIN + " with (force)");
        }
        Report.write(Path.of(System.getProperty("test.build.directory"), "bench"), database.text("select citus_version()"), results);
        System.out.println(Report.table(results));
    }

    /** In a short run, the optimising compilers of two servers would take more CPU than the work. */
    private ServerProcess start(String name, TestDatabase database) {
        return cluster.node(name).with("LOCKSTEP_PG_URL", database.url())
            .running(LockstepArchive.fileWith(PassingHandler.class.getPackageName())).start();
    }

    private void measureAll() throws Exception {
        for (Bench bench : List.of(coordinator, plain)) {
            bench.fillSource();
            bench.execute(PassingHandler.TABLE);
            bench.makePartitions(PassingHandler.NEXT_QUEUE, Bench.SOURCE_PARTITIONS);
        }
        measureCalls(() -> Scenarios.push(1));
        measureCalls(() -> Scenarios.push(100));
        measureCalls(Scenarios::fullStep);
        WorkerScenario.rest(coordinator, true);
        WorkerScenario.rest(plain, true);
        measure("worker", "messages", new WorkerScenario()::handlers, new WorkerScenario()::handlers);
    }

    private void measureCalls(Supplier<ClosedLoop> loops) throws Exception {
        ClosedLoop loop = loops.get();
        List<Worker> opened = new ArrayList<>();
        try {
            measure(loop.name(), loop.sides().unit(), calls(loop, coordinator, opened), calls(loops.get(), plain, opened));
        } finally {
            for (Worker caller : opened) {
                caller.close();
            }
        }
    }

    private static Side calls(ClosedLoop loop, Bench server, List<Worker> opened) throws Exception {
        loop.sides().prepare(server);
        List<Worker> callers = new ArrayList<>();
        for (int i = 0; i < CONNECTIONS; i++) {
            callers.add(loop.sides().product(server, i));
        }
        opened.addAll(callers);
        return (bench, length) -> loop.slice(bench, callers, length);
    }

    private void measure(String name, String unit, Side withCitus, Side without) throws Exception {
        withCitus.slice(coordinator, options.warmUp());
        without.slice(plain, options.warmUp());
        Totals ofCoordinator = Totals.none();
        Totals ofWorker = Totals.none();
        Totals ofPlain = Totals.none();
        for (int i = 0; i < options.slices(); i++) {
            ofCoordinator = ofCoordinator.plus(withCitus.slice(coordinator, options.slice()));
            ofPlain = ofPlain.plus(without.slice(plain, options.slice()));
            ofWorker = ofWorker.plus(withCitus.slice(worker, options.slice()));
        }
        for (Result result : List.of(Result.of(name + ", coordinator", unit, "plain", CONNECTIONS, ofCoordinator, ofPlain),
            Result.of(name + ", worker", unit, "plain", CONNECTIONS, ofWorker, ofPlain))) {
            results.add(result);
            System.out.println(Report.line(result));
        }
    }
}
