package dev.lockstep.bench;

import dev.lockstep.worker.passing.PassingHandler;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;

/** Turns of a transactional handler for {@code CitusBenchmark}. Between them pops are in maintenance, so that it does nothing. */
final class WorkerScenario {
    private static final int PER_CALL = 500;
    /** More than the handlers can process, so that they have work until the end of each slice. */
    private static final int MOST_PER_SECOND = 4000;
    /** After this time, all running handlers have ended, or all of them have work. */
    private static final Duration SETTLED = Duration.ofMillis(300);

    private long pushed;

    /** Measures a slice of the handlers once all of them have work. Nobody outside can see how long a single one took. */
    Totals handlers(Bench bench, Duration length) throws Exception {
        fill(bench, length.toSeconds() * MOST_PER_SECOND);
        long atRest = handled(bench);
        rest(bench, false);
        Awaitility.await().pollInterval(Duration.ofMillis(20)).until(() -> handled(bench) > atRest);
        LockSupport.parkNanos(SETTLED.toNanos());
        Usage before = bench.usage();
        long first = handled(bench);
        long start = System.nanoTime();
        LockSupport.parkNanos(length.toNanos());
        long done = handled(bench) - first;
        Totals totals = new Totals(done, done, (System.nanoTime() - start) / 1e9, new Latencies(), bench.usage().minus(before));
        if (handled(bench) >= pushed) {
            throw new IllegalStateException("the handlers had no work left: " + pushed + " messages were too few");
        }
        rest(bench, true);
        LockSupport.parkNanos(SETTLED.toNanos());
        return totals;
    }

    /** Adds waiting messages, in partitions in turn. */
    private void fill(Bench bench, long messages) throws Exception {
        try (HttpConnection http = bench.http()) {
            for (long call = 0; pushed - handled(bench) < messages; call++) {
                http.post("/api/v1/push", Bodies.push(PassingHandler.QUEUE, "p" + call % Bench.SOURCE_PARTITIONS, "w-", pushed, PER_CALL))
                        .expect(201);
                pushed += PER_CALL;
            }
        }
    }

    static void rest(Bench bench, boolean resting) throws IOException {
        try (HttpConnection http = bench.http()) {
            http.post("/api/v1/system/maintenance/pop", Bodies.object(json -> json.writeBooleanField("enabled", resting))).expect(200);
        }
    }

    private static long handled(Bench bench) throws SQLException {
        return Long.parseLong(bench.ask(PassingHandler.HANDLED));
    }
}
