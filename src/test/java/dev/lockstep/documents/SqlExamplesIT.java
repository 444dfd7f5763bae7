package dev.lockstep.documents;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Programs;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The programs in {@code docs/examples/own-transaction} do what they say, with the grants that the manual names. So does the SQL of
 * {@code compose.yaml}.
 */
@ArquillianTest
@RunAsClient
class SqlExamplesIT {
    private static final Path EXAMPLES = Path.of("docs/examples/own-transaction");
    private static final Path NODE_MODULES = Path.of("src/checks/node_modules").toAbsolutePath();

    @TempDir
    private Path folder;
    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String run = Broker.unique("").replace('-', '_');
    private final String role = "shop" + run;

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    /** Debian installs psycopg for its own Python, which may not be the first on the path. */
    @ParameterizedTest
    @CsvSource({"/usr/bin/python3, py, -c, import psycopg", "node, mjs, -e, require('pg')"})
    void eachOrderIsPaidOnce(String command, String ending, String flag, String check) throws Exception {
        Files.createSymbolicLink(folder.resolve("node_modules"), NODE_MODULES);
        Assumptions.assumeTrue(succeeds(command, flag, check), "needs python3-psycopg, and `npm --prefix src/checks ci`");
        List.of("orders", "receipts").forEach(queue ->
            broker.http().post("/api/v1/configure", Map.of("queue", queue + run, "options", Map.of("retryLimit", 1))));
        String grants = Files.readAllLines(Path.of("docs/own-transaction.md")).stream().filter(line -> line.startsWith("grant "))
            .collect(Collectors.joining()).replace("shop", role);
        database.execute("create role %1$s login password 'secret'; create schema authorization %1$s; ".formatted(role) + grants);
        try (SqlSession shop = new SqlSession(DriverManager.getConnection(database.url(), role, "secret"))) {
            shop.run(example("tables.sql")).commit();
            Path producer = Files.writeString(folder.resolve("producer." + ending), example("producer." + ending));
            assertTrue(succeeds(command, producer.toString(), "1", "10"), this::output);
            assertFalse(succeeds(command, producer.toString(), "1", "20"), "the order exists");
            shop.run(example("trigger.sql")).commit().run("insert into orders values (2, 99)").rollback()
                .run("insert into orders values (2, 0), (3, 30)").commit();

            Path script = Files.writeString(folder.resolve("consumer." + ending), example("consumer." + ending));
            Process consumer = start(command, script.toString());
            try {
                Awaitility.await().atMost(Duration.ofMinutes(1)).failFast(() -> assertTrue(consumer.isAlive(), this::output))
                    .until(() -> broker.drain("receipts" + run).size() == 2);
            } finally {
                consumer.destroy();
            }

            assertEquals(List.of("(1,10)", "(3,30)"), database.texts("select p::text from " + role + ".payments p order by order_id"));
            JsonNode dead = broker.http().get("/api/v1/dlq?queue=orders" + run).json().get("messages");
            assertEquals(1, dead.size());
            assertTrue(dead.at("/0/errorMessage").asText().contains("payments_amount_check"), dead::toString);
        } finally {
            database.execute("drop owned by %1$s cascade; drop role %1$s".formatted(role));
        }
    }

    /** Each {@code docker compose up} runs the script, also on a database that has the role, and without a password for it. */
    @Test
    void theComposeFileCreatesARoleThatMayPushAndAck() throws Exception {
        Assumptions.assumeTrue(Programs.isInstalled("psql"), "psql is not installed");
        String queue = "orders" + run;
        broker.http().post("/api/v1/configure", Map.of("queue", queue));
        String password = "it's \\ :a $secret";

        runComposeScript("");
        assertEquals(0, database.number("select count(*) from pg_roles where rolname = ?", role));
        runComposeScript("former");
        try {
            runComposeScript(password);
            runComposeScript("");
            try (SqlSession app = new SqlSession(DriverManager.getConnection(database.url(), role, password))) {
                app.run("create table orders (id int)").run("select lockstep.push('" + queue + "', '7')").commit();
                String receipt = broker.http().get("/api/v1/pop/queue/" + queue + "?wait=true").json().at("/messages/0/receipt").asText();
                app.run("select lockstep.ack('" + receipt + "')").run("select lockstep.set_timer('" + queue + "', 'late', 60000, '7')")
                    .run("select lockstep.cancel_timer('" + queue + "', 'late')").commit();
            }
            assertEquals(List.of(role + ".orders"), database.texts("""
                select schemaname || '.' || tablename from pg_tables where schemaname in (?, 'lockstep')
                and has_table_privilege(?, format('%I.%I', schemaname, tablename), 'select, insert, update, delete')""", role, role));
        } finally {
            database.execute("drop owned by %1$s cascade; drop role %1$s".formatted(role));
        }
    }

    /** With the name of this run's role. */
    private void runComposeScript(String password) throws IOException {
        Matcher script = Pattern.compile("(?s)lockstep: \\{condition: service_healthy}.*- \\|\n(.*?\n +END)\n")
            .matcher(Files.readString(Path.of("server-config/compose.yaml")));
        assertTrue(script.find(), "the script waits for Lockstep's schema");
        assertEquals(grants(Files.readString(Path.of("docs/production.md"))), grants(script.group(1)));
        Programs.assertSucceeds("env", "PGHOST=localhost", "PGPORT=" + database.port(), "PGDATABASE=" + database.name(), "PGUSER=postgres",
            "PGPASSWORD=" + database.password(), "APP_PASSWORD=" + password,
            "sh", "-c", script.group(1).stripIndent().replaceAll("\\bapp\\b", role));
    }

    private static List<String> grants(String text) {
        return text.lines().map(String::strip).filter(line -> line.startsWith("grant ")).toList();
    }

    /** With the names of this run's queues. */
    private String example(String file) throws IOException {
        return Files.readString(EXAMPLES.resolve(file)).replaceAll("(?<=/queue/|push\\(')(orders|receipts)", "$1" + run);
    }

    private Process start(String... command) throws IOException {
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true)
            .redirectOutput(folder.resolve("output").toFile());
        builder.environment().putAll(Map.of("LOCKSTEP_URL", "http://localhost:" + Integer.getInteger("test.http.port"),
            "PGHOST", "localhost", "PGPORT", Integer.toString(database.port()), "PGDATABASE", database.name(), "PGUSER", role,
            "PGPASSWORD", "secret"));
        return builder.start();
    }

    private boolean succeeds(String... command) throws InterruptedException {
        try {
            return start(command).waitFor() == 0;
        } catch (IOException notThere) {
            return false;
        }
    }

    private String output() {
        return assertDoesNotThrow(() -> Files.readString(folder.resolve("output")));
    }
}
