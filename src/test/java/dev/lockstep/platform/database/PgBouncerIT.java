package dev.lockstep.platform.database;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Distribution;
import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.ShortRun;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.api.io.TempDir;

/** Runs the server behind PgBouncer in transaction mode. Skipped if PgBouncer is not installed. */
class PgBouncerIT {
    private static final int STEPS = 200;

    @Test
    @Tag("release")
    void refusesToStartWithPreparedStatementsAndWorksWithoutThem(@TempDir Path work) throws Exception {
        TestDatabase database = TestDatabase.create("pooled");
        database.execute("alter database pooled set lock_timeout = '20s'");
        try (PgBouncer pooler = new PgBouncer(database)) {
            SchemaMigration start = new SchemaMigration(TestDatabase.at(pooler.url()).dataSource(), new Schema("lockstep"), "a test's");
            String refusal = assertThrows(IllegalStateException.class, () -> start.run(Duration.ofSeconds(60))).getMessage();
            assertTrue(refusal.contains("the database is behind a connection pooler"), refusal);

            int port = FreePorts.next();
            Path log = Path.of(System.getProperty("test.build.directory"), "processes", "pooled.log");
            Process launcher = launcher(pooler, port, work).redirectErrorStream(true).redirectOutput(log.toFile()).start();
            try {
                await("see " + log).atMost(Duration.ofMinutes(5)).failFast(() -> !launcher.isAlive())
                    .ignoreException(UncheckedIOException.class).until(() -> Http.to(port).get("/health").status() == 200);
                assertEquals(Map.of("200 true", STEPS), steps(Http.to(port), "pooled"));
                acksAndPushesInSql(Http.to(port), pooler.pooled());
                assertEquals(0, database.number("select count(*) from pg_stat_activity where datname = current_database() "
                    + "and query = 'select pg_notify($1, $2)'"));
                assertEquals(List.of(), pooler.leftovers());
                assertTrue(Files.readString(log).contains(": alter role postgres set statement_timeout = 29000; "
                    + "alter role postgres set idle_in_transaction_session_timeout = 120000;"), "see " + log);
                readsCommittedDataWhateverTheSessionsDefaultIs(Http.to(port), pooler, database);
            } finally {
                launcher.destroy();
                launcher.waitFor();
            }
        }
    }

    private static ProcessBuilder launcher(PgBouncer pooler, int port, Path work) {
        ProcessBuilder command = new ProcessBuilder(Distribution.unpacked().resolve("bin/lockstep").toString());
        command.environment().clear();
        command.environment().putAll(Map.of("PATH", System.getenv("PATH"), "JAVA_HOME", System.getProperty("java.home"),
            "JAVA_OPTS", "-Xms384m -Xmx512m " + ShortRun.LINE, "LOCKSTEP_WORK_DIR", work.toString(), "LOCKSTEP_STOP_DELAY_S", "0",
            "LOCKSTEP_PORT", Integer.toString(port), "LOCKSTEP_MANAGEMENT_PORT", Integer.toString(FreePorts.next()),
            "LOCKSTEP_PG_URL", pooler.url(), "LOCKSTEP_PG_PREPARE_THRESHOLD", "0"));
        return command;
    }

    @Test
    @EnabledIf(value = "canKeepStatements", disabledReason = "needs PgBouncer 1.21 or newer, which the variable PGBOUNCER can name")
    void preparesStatementsIfThePoolerKeepsThem() throws Exception {
        TestDatabase database = TestDatabase.create("pooled-prepared");
        try (PgBouncer pooler = new PgBouncer(database, "ignore_startup_parameters = options", "max_prepared_statements = 500");
                ServerProcess server = ServerProcess.named("pgbouncer-prepared").on(pooler.pooled())) {
            server.with("LOCKSTEP_NOTIFICATIONS", "false").start();
            assertEquals(Map.of("200 true", STEPS), steps(server.http(), "pooled"));
        }
    }

    private static void readsCommittedDataWhateverTheSessionsDefaultIs(Http http, PgBouncer pooler, TestDatabase database) {
        database.execute("""
            create table levels (level text);
            create function note_level() returns trigger language plpgsql
                as $$ begin insert into public.levels values (current_setting('transaction_isolation')); return null; end $$""");
        List.of("queue", "message", "cursor", "kv").forEach(table ->
            database.execute("create trigger noted after insert or update on lockstep." + table + " execute function note_level()"));
        pooler.runInEachSession("set default_transaction_isolation = 'repeatable read'");

        assertEquals(200, http.post("/api/v1/configure", Map.of("queue", "strict", "options", Map.of("leaseTime", 77))).status());
        assertEquals(Map.of("200 true", STEPS), steps(http, "strict"));
        assertEquals(STEPS, new Broker(http).drain("strict").size());
        assertEquals(List.of("read committed"), database.texts("select distinct level from levels"));
    }

    private static void acksAndPushesInSql(Http http, TestDatabase pooled) {
        Broker broker = new Broker(http);
        try (SqlSession sql = SqlSession.open(pooled)) {
            JsonNode message = Broker.messages(broker.pop("pooled", "batch=1")).get(0);
            sql.ack(message).push("pooled", "undone").rollback().ack(message).push("pooled", "kept").commit();
            assertEquals("LK002", sql.tryAck(message));
        }
        SqlSession.awaitMoved(pooled, "pooled");
        assertEquals(STEPS + 1, broker.drain("pooled").size());
    }

    static boolean canKeepStatements() throws IOException {
        return PgBouncer.canKeepStatements();
    }

    /** Applies the steps in parallel and counts their results. */
    private static Map<String, Integer> steps(Http http, String queue) {
        Broker broker = new Broker(http);
        ExecutorService clients = Executors.newFixedThreadPool(20);
        try {
            List<CompletableFuture<Response>> responses = IntStream.range(0, STEPS).mapToObj(i -> CompletableFuture.supplyAsync(
                () -> broker.commit(new StepRequest().push(queue, "p" + i % 30, "t" + i, i).put(queue, "k" + i, i)), clients)).toList();
            Map<String, Integer> results = new TreeMap<>();
            responses.forEach(response -> results.merge(response.join().status() + " " + response.join().json().get("success").asText(),
                1, Integer::sum));
            return results;
        } finally {
            clients.shutdown();
        }
    }
}
