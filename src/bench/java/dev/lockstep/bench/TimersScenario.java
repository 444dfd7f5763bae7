package dev.lockstep.bench;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Base64;
import org.awaitility.Awaitility;

/**
 * Many timers that become due one after another, 5,000 per second, in 100 partitions. Measures the time from a timer's due time to its
 * message's {@code createdAt}, both by the database's clock. There is no other side.
 */
final class TimersScenario implements Scenario {
    private static final int PER_SECOND = 5000;
    private static final int PER_CALL = 250;
    private static final int PARTITIONS = 100;
    private static final Duration TIME_LIMIT = Duration.ofMinutes(5);
    private static final String QUEUE = "fired";
    private static final String LATENESS = """
            select (extract(epoch from m.created_at - d.deliver_at) * 1e6)::bigint as late,
                extract(epoch from max(m.created_at) over () - min(d.deliver_at) over ()) as span
            from lim.due d join lockstep.message m on m.message_id = d.message_id
            where m.partition_id in (select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = 'fired')
            """;

    @Override
    public String name() {
        return "timers";
    }

    @Override
    public boolean inShortMode() {
        return true;
    }

    @Override
    public Result measure(Bench bench) throws Exception {
        int timers = bench.options().sized(5000, 50_000);
        schedule(bench, timers);
        bench.execute("drop table if exists lim.due; create table lim.due as select message_id, deliver_at from lockstep.timer where queue_name = '"
                + QUEUE + "'; analyze lim.due");
        int pending = Integer.parseInt(bench.ask("select count(*) from lim.due"));
        if (pending != timers) {
            throw new IllegalStateException("only " + pending + " timers were still pending when all were set");
        }
        Usage before = bench.usage();
        Awaitility.await().atMost(TIME_LIMIT).pollInterval(Duration.ofMillis(200)).until(() -> pending(bench) == 0);
        Totals fired = fired(bench, bench.usage().minus(before));
        if (fired.items() != timers) {
            throw new IllegalStateException(fired.items() + " of " + timers + " timers became messages");
        }
        return Result.of(name(), "timers", "none", 1, fired, Totals.none());
    }

    /** Schedules all timers before the first is due. The estimate of the time for that is generous. */
    private static void schedule(Bench bench, int timers) throws IOException {
        long lead = 5000 + timers / 2L;
        long start = System.nanoTime();
        try (HttpConnection http = bench.http()) {
            for (int first = 0; first < timers; first += PER_CALL) {
                long gone = (System.nanoTime() - start) / 1_000_000;
                http.post("/api/v1/timers", body(first, Math.min(PER_CALL, timers - first), lead - gone)).expect(200)
                        .without("\"ok\":false");
            }
        }
    }

    private static byte[] body(int first, int count, long lead) throws IOException {
        String payload = Base64.getEncoder().encodeToString("{\"fired\":true}".getBytes(StandardCharsets.UTF_8));
        return Bodies.object(json -> {
            json.writeArrayFieldStart("operations");
            for (int i = first; i < first + count; i++) {
                Bodies.timer(json, QUEUE, "t" + i, "p" + i % PARTITIONS, "t" + i, lead + i * 1000L / PER_SECOND, payload);
            }
            json.writeEndArray();
        });
    }

    private static long pending(Bench bench) throws SQLException {
        return Long.parseLong(bench.ask("select count(*) from lockstep.timer where queue_name = '" + QUEUE + "'"));
    }

    private static Totals fired(Bench bench, Usage used) throws SQLException {
        Latencies lateness = new Latencies();
        double span = 0;
        try (Connection connection = bench.database(); Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery(LATENESS)) {
            while (row.next()) {
                lateness.add(row.getLong("late") * 1000);
                span = row.getDouble("span");
            }
        }
        return new Totals(lateness.count(), lateness.count(), span, lateness, used);
    }
}
