package dev.lockstep.platform.database;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;

/** Which sessions keep this release from starting. {@code ForgottenNodeBeforeRelease} has a real node. */
class EarlierNodesIT {
    private static final String VERSION = "select max(version::integer) from lockstep.flyway_schema_history";
    private static final String SWITCHES_ON = "select count(*) from lockstep.system_switch where is_on and name like '%nodes'";

    private final TestDatabase database = TestDatabase.create("earlier-nodes");

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 4, 5, 6, 7, 8, 9, 10})
    void aConnectedNodeOfAnEarlierFormatStopsTheMigration(int format) throws SQLException {
        ReleasedData.load(format, database);
        long before = database.number(VERSION);
        try (Connection node = session("lockstep")) {
            assertRefused(node, this::migrate);
        }
        assertEquals(before, database.number(VERSION));
    }

    @Test
    void soDoesOneWhoseSessionsHaveAnotherName() throws SQLException {
        ReleasedData.load(10, database);
        try (Connection node = session("queues")) {
            assertRefused(node, () -> migrateWhile(node, "select name, is_on from lockstep.system_switch"));
        }
    }

    @Test
    void anApplicationThatCallsSqlFunctionsDoesNot() throws SQLException {
        ReleasedData.load(10, database);
        database.execute("create function public.reads_switches() returns bigint return (select count(*) from lockstep.system_switch)");
        try (Connection application = session("shop")) {
            migrateWhile(application, "select public.reads_switches()");
        }
        assertTrue(database.number(VERSION) >= EarlierNodes.FIRST_SHARED_SCRIPT);
    }

    @Test
    void norDoesTheScriptOfAnotherNewNode() throws SQLException {
        ReleasedData.load(10, database);
        try (Connection node = session("other")) {
            migrateWhile(node, "insert into lockstep.system_switch (name, is_on) select 'none', false where false returning 1");
        }
        assertTrue(database.number(VERSION) >= EarlierNodes.FIRST_SHARED_SCRIPT);
    }

    @Test
    void norDoesANodeThatIsCreatingTheCell() throws SQLException {
        Flyway.configure().dataSource(database.dataSource()).locations("classpath:db-migrations").defaultSchema("lockstep")
            .placeholders(Map.of("schema", "lockstep")).target("20").load().migrate();
        try (Connection node = session("lockstep")) {
            migrate();
            assertTrue(node.isValid(0));
        }
        assertTrue(database.number(VERSION) >= EarlierNodes.FIRST_SHARED_SCRIPT);
    }

    @Test
    void nodesOfFormat11MayRunOnceTheirOwnUpgradeHasFinished() throws SQLException {
        ReleasedData.load(11, database);
        try (Connection node = session("lockstep")) {
            migrate();

            database.execute("update lockstep.system_switch set is_on = true where name = 'format_10_nodes'");
            assertRefused(node, this::migrate);
            assertRefused(node, () -> earlier().inspect());
            assertEquals(1, database.number(SWITCHES_ON));
        }
    }

    /** The SQL function set_timer fails while some of these switches are on. */
    @Test
    void aStartAfterAStopFinishesTheUpgradeOfAnEarlierRelease() {
        ReleasedData.load(11, database);
        database.execute("update lockstep.system_switch set is_on = true where name like '%nodes'");

        migrate();

        assertEquals(0, database.number(SWITCHES_ON));
    }

    private Connection session(String name) throws SQLException {
        Connection connection = database.open();
        connection.setClientInfo("ApplicationName", name);
        return connection;
    }

    private void assertRefused(Connection node, Runnable start) throws SQLException {
        int pid = node.unwrap(PGConnection.class).getBackendPID();
        String refusal = assertThrows(IllegalStateException.class, start::run).getMessage();
        assertTrue(refusal.contains("pid " + pid + ",") && refusal.contains("Stop all nodes"), refusal);
    }

    private void migrateWhile(Connection other, String query) {
        CompletableFuture<Void> migration = CompletableFuture.runAsync(this::migrate, task -> new Thread(task).start());
        await().atMost(Duration.ofMinutes(2)).until(() -> {
            try (Statement statement = other.createStatement()) {
                return statement.execute(query) && migration.isDone();
            }
        });
        try {
            migration.join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof RuntimeException cause ? cause : e;
        }
    }

    private void migrate() {
        new SchemaMigration(database.dataSource(), new Schema("lockstep"), "a test's database")
            .run(Duration.ofSeconds(60), earlier()::prepare);
    }

    private EarlierFormats earlier() {
        return new EarlierFormats(database.dataSource(), new Schema("lockstep"), true, Duration.ZERO);
    }
}
