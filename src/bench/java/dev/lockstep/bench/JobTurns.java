package dev.lockstep.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import org.awaitility.Awaitility;

/** Lets one side work in turns, and checks that each job left one row and one follow-up. */
final class JobTurns {
    private static final int FIRST_TURN = 1000;

    private final Bench bench;
    private final Jobs jobs;
    private double perSecond = FIRST_TURN;

    JobTurns(Bench bench, Jobs jobs) throws SQLException {
        this.bench = bench;
        this.jobs = jobs;
        bench.execute("create table if not exists " + jobs.table() + " (id bigserial primary key, job text not null)");
    }

    /** A query that costs the same for any number of rows. */
    private static String countRows(Jobs jobs) {
        return "select coalesce(pg_sequence_last_value('" + jobs.table() + "_id_seq'), 0)";
    }

    /** Adds as many jobs as take about so long, and measures from the first row to the last. */
    Totals turn(Duration length) throws Exception {
        int count = (int) Math.max(Jobs.AT_ONCE, perSecond * length.toMillis() / 1000);
        jobs.add(count);
        try (Connection connection = bench.database(); PreparedStatement rows = connection.prepareStatement(countRows(jobs))) {
            long before = await(rows, 0);
            Usage used = bench.usage();
            jobs.start();
            long first = await(rows, before + 1);
            long start = System.nanoTime();
            long last = await(rows, before + count);
            Totals totals = new Totals(last - before, last - first, (System.nanoTime() - start) / 1e9, new Latencies(),
                bench.usage().minus(used));
            jobs.stop();
            perSecond = Math.max(FIRST_TURN / 2.0, totals.perSecond());
            return totals;
        }
    }

    private static long await(PreparedStatement rows, long least) {
        return Awaitility.await().atMost(Duration.ofMinutes(5)).pollInSameThread().pollInterval(Duration.ofMillis(10)).until(() -> {
            try (ResultSet result = rows.executeQuery()) {
                result.next();
                return result.getLong(1);
            }
        }, found -> found >= least);
    }

    void check() {
        Awaitility.await().untilAsserted(() -> assertEquals(jobs.followUps() + " 0",
            bench.ask("select count(*) || ' ' || count(*) - count(distinct job) from " + jobs.table()), "rows, and repeated ones"));
    }
}
