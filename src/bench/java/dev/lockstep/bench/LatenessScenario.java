package dev.lockstep.bench;

import dev.lockstep.testing.Http;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;

/** Single timers on an idle node. Measures the time from the due time to the message's {@code createdAt}, by the database's clock. */
@NullMarked
record LatenessScenario(String name) implements ByTurns {
    private static final String DUE = "select due_at::text from lockstep.timer where transaction_id = ?";
    private static final String LATE = """
        select (extract(epoch from m.created_at - ?::timestamptz) * 1e9)::bigint
        from lockstep.message m join lockstep.partition p on p.id = m.partition_id join lockstep.queue q on q.id = p.queue_id
        where q.name = ? and starts_with(m.transaction_id, ?)""";

    @Override
    public Result result(String against, Totals product, Totals reference) {
        return Result.of(name(), "messages", against, 1, product, reference).withoutRatio();
    }

    @Override
    public Totals turn(Bench bench, boolean isWarmUp) throws SQLException {
        Latencies lateness = new Latencies();
        Http http = Http.to(bench.httpPort());
        Usage before = bench.usage();
        long start = System.nanoTime();
        while (System.nanoTime() - start < bench.options().slice().toNanos()) {
            String id = "late-" + System.nanoTime() + "-";
            int delay = 200 + lateness.count() % 5 * 37;
            require(http.post("/api/v1/timers",
                List.of(Map.of("op", "schedule", "queue", name, "timerKey", id, "txn", id, "delayMs", delay, "payload", "MQ=="))));
            // it has fired already if this JVM was held up
            for (String due : bench.postgres().texts(DUE, id)) {
                Awaitility.await().atMost(Duration.ofMinutes(1)).pollDelay(Duration.ofMillis(delay + 50L))
                    .pollInterval(Duration.ofMillis(100)).until(() -> note(bench, id, due, lateness));
            }
        }
        return new Totals(lateness.count(), lateness.count(), (System.nanoTime() - start) / 1e9, lateness, bench.usage().minus(before));
    }

    /** Returns whether a message has come. */
    private boolean note(Bench bench, String id, String due, Latencies lateness) {
        List<String> nanos = bench.postgres().texts(LATE, due, name(), id);
        nanos.forEach(late -> lateness.add(Long.parseLong(late)));
        return !nanos.isEmpty();
    }

    private static void require(Http.Response response) {
        if (response.status() / 100 != 2) {
            throw new IllegalStateException(response.text());
        }
    }
}
