package dev.lockstep.bench;

import dev.lockstep.testing.Http;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.awaitility.Awaitility;
import org.jspecify.annotations.NullMarked;

/** Single messages on an idle node. Measures the time from a message's due time to its {@code createdAt}, by the database's clock. */
@NullMarked
record LatenessScenario(Kind kind) implements ByTurns {
    private static final String DUE = """
        select due_at::text from lockstep.timer where transaction_id = ?
        union all select due_at::text from lockstep.delayed_message where transaction_id = ?""";
    private static final String LATE = """
        select (extract(epoch from m.created_at - coalesce(nullif(?, ''), split_part(m.transaction_id, '@', 2))::timestamptz) * 1e9)::bigint
        from lockstep.message m join lockstep.partition p on p.id = m.partition_id join lockstep.queue q on q.id = p.queue_id
        where q.name = ? and starts_with(m.transaction_id, ?)""";

    enum Kind { TIMERS, DELAYED, SCHEDULES }

    @Override
    public String name() {
        return "late-" + kind.name().toLowerCase(Locale.ROOT);
    }

    @Override
    public Result result(String against, Totals product, Totals reference) {
        return Result.of(name(), "messages", against, 1, product, reference).withoutRatio();
    }

    @Override
    public Totals turn(Bench bench, int number) throws InterruptedException {
        Latencies lateness = new Latencies();
        Http http = Http.to(bench.httpPort());
        long start = System.nanoTime();
        if (kind == Kind.SCHEDULES) {
            String id = "late-" + start + "-";
            require(http.put("/api/v1/schedules/" + id, Map.of("everySeconds", 1, "queue", name(), "payload", 1)));
            Thread.sleep(bench.options().slice().toMillis());
            require(http.delete("/api/v1/schedules/" + id));
            note(bench, id, "", lateness);
        }
        while (kind != Kind.SCHEDULES && System.nanoTime() - start < bench.options().slice().toNanos()) {
            String id = "late-" + System.nanoTime() + "-";
            int delay = 200 + lateness.count() % 5 * 37;
            require(kind == Kind.TIMERS
                ? http.post("/api/v1/timers",
                    List.of(Map.of("op", "schedule", "queue", name(), "timerKey", id, "txn", id, "delayMs", delay, "payload", "MQ==")))
                : http.post("/api/v1/push",
                    Map.of("items", List.of(Map.of("queue", name(), "transactionId", id, "delayMs", delay, "payload", 1)))));
            // it has fired already if this JVM was held up
            for (String due : bench.postgres().texts(DUE, id, id)) {
                Awaitility.await().atMost(Duration.ofMinutes(1)).pollDelay(Duration.ofMillis(delay + 50L))
                    .pollInterval(Duration.ofMillis(100)).until(() -> note(bench, id, due, lateness));
            }
        }
        return new Totals(lateness.count(), lateness.count(), (System.nanoTime() - start) / 1e9, lateness, Usage.NONE);
    }

    /** Returns whether a message has come. Without a due time, it is taken from the id of a schedule's run. */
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
