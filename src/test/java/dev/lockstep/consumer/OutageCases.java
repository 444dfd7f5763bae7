package dev.lockstep.consumer;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Http;
import dev.lockstep.testing.TestDatabase;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The database is unavailable, for the server and for the consumers. No other test can use the server meanwhile. */
public interface OutageCases extends Cases {
    @Test
    default void afterAnOutageNoMessageWaitsForTheEndOfItsLease() {
        variants().together(run -> {
            // without a transaction, the job's own SQL fails, and that counts
            run.retryLimit(run.has(Trait.TRANSACTIONAL) ? 0 : 20).partitions(2).startWarm();
            run.push(12, job -> job == 2 ? "gate" : "ok").awaitGate();
        }, OutageCases::interruptDatabase, run -> {
            run.awaitSettled().assertDead(Map.of());
            Stream<Integer> jobs = run.committedJobs().stream().sorted();
            assertEquals(IntStream.range(0, 12).boxed().toList(), (run.has(Trait.TRANSACTIONAL) ? jobs : jobs.distinct()).toList());
        });
    }

    /** Opens the gates during an outage of six seconds. */
    static void interruptDatabase(List<Run> runs) {
        TestDatabase database = runs.get(0).database;
        TestDatabase other = TestDatabase.at("jdbc:postgresql://localhost:" + database.port() + "/template1?password="
            + URLEncoder.encode(database.password(), StandardCharsets.UTF_8));
        String allow = "alter database \"" + database.name() + "\" allow_connections ";
        runs.forEach(run -> run.driver.connectionTimeout(Duration.ofMillis(500)));
        other.execute(allow + false);
        try {
            other.execute("select pg_terminate_backend(pid) from pg_stat_activity where datname = ?", database.name());
            runs.forEach(Run::openGate);
            // the length of the outage
            other.execute("select pg_sleep(6)");
        } finally {
            other.execute(allow + true);
            runs.forEach(run -> run.driver.connectionTimeout(Duration.ofSeconds(30)));
        }
        await().until(() -> Http.to(runs.get(0).driver.server().getPort()).get("/health").status() == 200);
    }
}
