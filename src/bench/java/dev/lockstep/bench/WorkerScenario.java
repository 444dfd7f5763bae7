package dev.lockstep.bench;

import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.worker.passing.PassingHandler;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.awaitility.Awaitility;

/**
 * Transactional handlers in a server of their own. Each inserts a row by SQL and pushes the message on. Compared with one function that
 * moves the cursor and writes the same two rows, or with a loop that does the same as one would write it with JDBC. The two sides
 * alternate: while pops are in maintenance, handlers do nothing.
 */
final class WorkerScenario implements Scenario {
    private static final int LIMIT_GROUP = 29;
    private static final String[] LOOP = {
        "select c.pos, s.payload from lim.cursors c join lim.src s on s.part = c.part and s.seq = c.pos % 1000 "
            + "where c.grp = ? and c.part = ? for update of c",
        "savepoint handler",
        "insert into lim.passed_rows (part, dedup) values (?, ?)",
        "insert into lim.messages (part, dedup, payload) values (?, ?, ?) on conflict do nothing",
        "update lim.cursors set pos = pos + 1 where grp = ? and part = ?",
        "commit"};
    private static final String PAYLOAD = "{\"pad\":\"" + "x".repeat(100) + "\"}";
    private static final int OWN_PARTITIONS = 6;
    private static final int PER_CALL = 500;
    /** More than the handlers can process, so that they have work until the end of each slice. */
    private static final int MOST_PER_SECOND = 4000;
    /** After this time, all running handlers have ended, or all of them have work. */
    private static final Duration SETTLED = Duration.ofMillis(300);

    private final boolean withLoop;
    private long pushed;

    /** @param withLoop whether the other side is the loop, not the function */
    WorkerScenario(boolean withLoop) {
        this.withLoop = withLoop;
    }

    @Override
    public String name() {
        return withLoop ? "worker-loop" : "worker";
    }

    @Override
    public boolean inShortMode() {
        return false;
    }

    @Override
    public Result measure(Bench other) throws Exception {
        try (ServerProcess server = Bench.prepared(other.options(), ServerProcess.named("bench-worker"))
                .running(LockstepArchive.fileWith(PassingHandler.class.getPackageName())).start()) {
            Bench bench = Bench.of(other.options(), server);
            bench.makeLimit();
            bench.execute(PassingHandler.TABLE);
            bench.makePartitions(PassingHandler.NEXT_QUEUE, Bench.SOURCE_PARTITIONS);
            List<Worker> limit = new ArrayList<>();
            for (int i = 0; i < PassingHandler.CONCURRENCY; i++) {
                limit.add(withLoop ? loop(bench, i) : function(bench, i));
            }
            return measure(bench, limit);
        }
    }

    private static Worker function(Bench bench, int number) throws SQLException {
        return new SqlWorker(bench.database(), (which, to, round) -> {
            bind(to, LIMIT_GROUP, partition(number, round), transactionId(number, round));
            return 1;
        }, "select lim.handle(?, ?, ?)");
    }

    private static Worker loop(Bench bench, int number) throws SQLException {
        Connection connection = bench.database();
        connection.setAutoCommit(false);
        return new SqlWorker(connection, (which, to, round) -> {
            int partition = partition(number, round);
            switch (which) {
                case 0, 4 -> bind(to, LIMIT_GROUP, partition);
                case 2 -> bind(to, partition, transactionId(number, round));
                case 3 -> bind(to, partition, transactionId(number, round), PAYLOAD);
                default -> bind(to);
            }
            return which == 0 ? 1 : 0;
        }, LOOP);
    }

    private static int partition(int number, long round) {
        return number * OWN_PARTITIONS + (int) (round % OWN_PARTITIONS);
    }

    private static String transactionId(int number, long round) {
        return "worker-" + number + "-" + round;
    }

    private static void bind(PreparedStatement to, Object... values) throws SQLException {
        for (int i = 0; i < values.length; i++) {
            to.setObject(i + 1, values[i]);
        }
    }

    private Result measure(Bench bench, List<Worker> limit) throws Exception {
        Totals products = Totals.none();
        Totals limits = Totals.none();
        // otherwise the handlers would take the messages while they are being filled in
        rest(bench, true);
        handlers(bench, bench.options().firstWarmUp());
        Load.closedLoop(limit, bench.options().warmUp());
        for (int i = 0; i < bench.options().slices(); i++) {
            products = products.plus(handlers(bench, bench.options().slice()));
            Usage before = bench.usage();
            limits = limits.plus(Load.closedLoop(limit, bench.options().slice()).using(bench.usage().minus(before)));
        }
        return Result.of(name(), "messages", withLoop ? "loop" : "limit", PassingHandler.CONCURRENCY, products, limits);
    }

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
