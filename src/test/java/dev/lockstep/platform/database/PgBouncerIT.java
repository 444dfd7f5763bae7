package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.FullTier;
import dev.lockstep.testing.FullTier.Cost;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;

/** Runs the server behind PgBouncer in transaction mode. Skipped if PgBouncer is not installed. */
@FullTier(Cost.STARTS)
class PgBouncerIT {
    private static final Path PROGRAM = Path.of(System.getenv().getOrDefault("PGBOUNCER", "/usr/sbin/pgbouncer"));
    private static final int STEPS = 200;

    @Test
    void refusesToStartWithPreparedStatementsAndWorksWithoutThem() throws Exception {
        assumeTrue(Files.isExecutable(PROGRAM), "PgBouncer is not installed");
        int port = FreePorts.next();
        TestDatabase database = TestDatabase.create("pooled");
        Process pooler = pooler(port, database, 0);
        try (ServerProcess server = ServerProcess.named("pgbouncer").on(database).with("LOCKSTEP_PG_PORT", Integer.toString(port))) {
            TestDatabase pooled = TestDatabase.at(database.url().replace(":" + database.port() + "/", ":" + port + "/"));
            SchemaMigration start = new SchemaMigration(pooled.dataSource(), new Schema("lockstep"), "a test's database");
            String refusal = assertThrows(IllegalStateException.class, () -> start.run(Duration.ofSeconds(60))).getMessage();
            assertTrue(refusal.contains("the database is behind a connection pooler"), refusal);

            server.with("LOCKSTEP_PG_PREPARE_THRESHOLD", "0").with("LOCKSTEP_NOTIFICATIONS", "false").start();
            assertEquals(Map.of("200 true", STEPS), steps(server));
            acksAndPushesInSql(server, pooled.url());
            assertEquals(0, database.number("select count(*) from pg_stat_activity where datname = current_database() and query = 'select pg_notify($1, $2)'"));
        } finally {
            pooler.destroy();
        }
    }

    @Test
    @EnabledIf(value = "canKeepStatements", disabledReason = "needs PgBouncer 1.21 or newer, which the variable PGBOUNCER can name")
    void preparesStatementsIfThePoolerKeepsThem() throws Exception {
        int port = FreePorts.next();
        TestDatabase database = TestDatabase.create("pooled-prepared");
        Process pooler = pooler(port, database, 500);
        try (ServerProcess server = ServerProcess.named("pgbouncer-prepared").on(database)) {
            server.with("LOCKSTEP_PG_PORT", Integer.toString(port)).with("LOCKSTEP_NOTIFICATIONS", "false").start();
            assertEquals(Map.of("200 true", STEPS), steps(server));
        } finally {
            pooler.destroy();
        }
    }

    private static void acksAndPushesInSql(ServerProcess server, String url) throws SQLException {
        Broker broker = new Broker(server.http());
        try (SqlSession sql = new SqlSession(DriverManager.getConnection(url + "?prepareThreshold=0", "postgres", ""))) {
            JsonNode message = Broker.messages(broker.pop("pooled", "batch=1")).get(0);
            sql.ack(message).push("pooled", "undone").rollback().ack(message).push("pooled", "kept").commit();
            assertEquals("LK002", sql.tryAck(message));
        }
        SqlSession.awaitMoved(server.database(), "pooled");
        assertEquals(STEPS + 1, broker.drain("pooled").size());
    }

    static boolean canKeepStatements() throws IOException {
        if (!Files.isExecutable(PROGRAM)) {
            return false;
        }
        try (BufferedReader version = new ProcessBuilder(PROGRAM.toString(), "-V").start().inputReader()) {
            return !version.readLine().matches("PgBouncer 1\\.(1?\\d|20)\\b.*");
        }
    }

    /** Applies the steps in parallel and counts their results. */
    private static Map<String, Integer> steps(ServerProcess server) {
        Broker broker = new Broker(server.http());
        ExecutorService clients = Executors.newFixedThreadPool(20);
        try {
            List<CompletableFuture<Response>> responses = IntStream.range(0, STEPS).mapToObj(i -> CompletableFuture.supplyAsync(
                () -> broker.commit(new StepRequest().push("pooled", "p" + i % 30, "t" + i, i).put("pooled", "k" + i, i)), clients)).toList();
            Map<String, Integer> results = new TreeMap<>();
            responses.forEach(response -> results.merge(response.join().status() + " " + response.join().json().get("success").asText(),
                1, Integer::sum));
            return results;
        } finally {
            clients.shutdown();
        }
    }

    private static Process pooler(int port, TestDatabase database, int keptStatements) throws IOException {
        Path folder = Files.createDirectories(Path.of(System.getProperty("test.build.directory"), "processes", "pooler"));
        Path configuration = Files.writeString(folder.resolve("pgbouncer.ini"), """
            [databases]
            %s = host=127.0.0.1 port=%d user=postgres password=%s
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %d
            unix_socket_dir =
            auth_type = any
            pool_mode = transaction
            default_pool_size = 10
            ignore_startup_parameters = options
            """.formatted(database.name(), database.port(), database.password(), port)
            + (canKeepStatements() ? "max_prepared_statements = " + keptStatements + "\n" : ""));
        // PgBouncer refuses to run as root
        List<String> command = System.getProperty("user.name").equals("root")
            ? List.of(PROGRAM.toString(), "-u", "nobody", configuration.toString()) : List.of(PROGRAM.toString(), configuration.toString());
        return new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(folder.resolve("pgbouncer.log").toFile()).start();
    }
}
