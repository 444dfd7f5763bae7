package dev.lockstep.testkit;

import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whether the launcher is run on a database of the application. A script takes its place, beside the real WAR. */
class SchemaGuardIT {
    private static final String HISTORY = "create table %s.flyway_schema_history (version text, script text, success boolean)";

    @TempDir
    private Path home;
    private final TestDatabase database = TestDatabase.create("schema_guard");

    @Test
    void refusesOnlyTheTablesOfAnOlderLockstep() throws IOException {
        Files.writeString(Files.createDirectory(home.resolve("bin")).resolve("lockstep"), "#!/bin/sh\necho launched\n").toFile()
            .setExecutable(true);
        Files.createSymbolicLink(Files.createDirectories(home.resolve("standalone/deployments")).resolve("lockstep.war"),
            Path.of(System.getProperty("test.war")));
        int last = Stream.of(Path.of(System.getProperty("test.project.directory"), "db-migrations").toFile().list())
            .filter(name -> name.endsWith(".sql")).mapToInt(name -> Integer.parseInt(name.split("[V_]")[1])).max().orElseThrow();
        database.execute(HISTORY.formatted("public") + "; insert into flyway_schema_history values ('1', 'V1__shop.sql', true)");
        assertEndsWith("launched");

        database.execute("create schema queues; " + HISTORY.formatted("queues"));
        database.execute("insert into queues.flyway_schema_history select generate_series(1, ?), '', true", last - 1);
        assertEndsWith("the schema queues has the tables of an older Lockstep");
        database.execute("insert into queues.flyway_schema_history values (?, '', true)", last);
        assertEndsWith("launched");

        database.execute("insert into flyway_schema_history values ('7', 'V7__message_transaction_id_in_order.sql', true)");
        assertEndsWith("the database has the tables of an older Lockstep");
    }

    private void assertEndsWith(String text) {
        Map<String, String> settings = Map.of(LaunchedServer.DATABASE_URL, database.url(), "LOCKSTEP_PG_USER", "postgres",
            "LOCKSTEP_PG_PASSWORD", database.password(), "LOCKSTEP_SCHEMA", "queues");
        ServerArchive archive = new ServerArchive(home.toString(), getClass().getClassLoader());
        String message = assertThrows(IllegalStateException.class,
            () -> LaunchedServer.start(archive, new ServerCache(home.resolve("cache")), settings, home)).getMessage();
        assertTrue(message.contains(text), message);
    }
}
