package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.InstalledPostgres;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/**
 * Dumps and restores Lockstep's schema with {@code pg_dump} and {@code psql}. The embedded PostgreSQL lacks these programs, so this runs the
 * system's own PostgreSQL. Skipped if none is installed.
 */
class BackupIT {
    private static final String ROWS = """
        insert into lockstep.queue (tenant, name, namespace, task) select gen_random_uuid(), 'q' || i, '', '' from generate_series(1, 3) i;
        insert into lockstep.partition (queue_id, name) select id, 'p' || i from lockstep.queue, generate_series(1, 40) i;
        update lockstep.partition set next_offset = 1;
        insert into lockstep.message (partition_id, message_offset, message_id, transaction_id, created_at, payload)
            select id, 0, gen_random_uuid(), 't' || id, now(), '{"a": "b"}' from lockstep.partition;
        insert into lockstep.cursor (partition_id, consumer_group, committed) select id, 'g', 0 from lockstep.partition;
        insert into lockstep.consumer_group (queue_id, name, mode, start_at) select id, 'g', 'all', now() from lockstep.queue;
        insert into lockstep.kv values (gen_random_uuid(), 'n', 'k', '1', nextval('lockstep.kv_version'), null, now(), now());
        update lockstep.system_switch set is_on = true where name = 'pop_maintenance';
        update lockstep.queue set encryption_enabled = true where name = 'q1';
        insert into lockstep.encrypted_queue (tenant, name) select tenant, 'deleted' from lockstep.queue where name = 'q1';
        insert into lockstep.timer (tenant, queue_name, timer_key, partition_name, deliver_at, due_at, transaction_id, message_id, payload,
            created_at, updated_at)
            select tenant, 'deleted', 'k', 'p', now(), now(), 't', gen_random_uuid(), '1', 'yesterday', 'yesterday'
            from lockstep.queue where name = 'q1';
        create role shop;
        select lockstep.revoke_queue('consume', '*', 'public'), lockstep.grant_queue('consume', 'q*', 'shop')""";

    private static final int PORT = FreePorts.next();
    private static InstalledPostgres postgres;

    @BeforeAll
    static void start() throws IOException, SQLException {
        Optional<Path> newest = InstalledPostgres.newestPrograms();
        assumeTrue(newest.isPresent(), "no PostgreSQL with pg_dump is installed");
        postgres = InstalledPostgres.start(newest.get(), "backup", PORT, "-c fsync=off");
        migrate("original");
        execute("original", ROWS);
        dump("data.sql", "--data-only", "--exclude-table=lockstep.flyway_schema_history");
    }

    @AfterAll
    static void stop() {
        if (postgres != null) {
            postgres.close();
        }
    }

    @Test
    void restoresADumpIntoAnEmptyDatabase() throws Exception {
        dump("whole.sql");
        execute("postgres", "create database whole");
        load("whole", "whole.sql");

        assertEquals(content("original"), content("whole"));
        // the triggers and the history work
        assertEquals(0, execute("whole", "insert into lockstep.partition (queue_id, name) select id, 'p1' from lockstep.queue"));
        assertEquals(3, execute("whole", "insert into lockstep.partition (queue_id, name) select id, 'new' from lockstep.queue"));
        new SchemaMigration(source("whole"), new Schema("lockstep"), "a test's database").run(Duration.ofSeconds(60));
    }

    @Test
    void restoresDataIntoANewSchema() throws Exception {
        migrate("loaded");
        load("loaded", "data.sql");

        assertEquals(content("original"), content("loaded"));
        assertEquals(0, execute("loaded", "insert into lockstep.partition (queue_id, name) select id, 'p1' from lockstep.queue"));
    }

    /** A parallel restore may load the tables in any order. */
    @Test
    void restoresDataWhoseKeysComeFirst() throws Exception {
        dump("keys.sql", "--data-only", "--table=lockstep.*_key");
        dump("rest.sql", "--data-only", "--exclude-table=lockstep.*_key", "--exclude-table=lockstep.flyway_schema_history");
        migrate("reordered");
        load("reordered", "keys.sql");
        load("reordered", "rest.sql");

        assertEquals(content("original"), content("reordered"));
    }

    /** On another server a role has another id, or is missing. */
    @Test
    void rightsFindTheirRolesByName() throws Exception {
        migrate("granted");
        execute("granted", """
            create role kept; create role missing;
            select lockstep.revoke_queue('write-only', '*', 'public'), lockstep.grant_queue('write-only', 'a', 'kept'),
                lockstep.grant_queue('write-only', 'b', 'missing')""");
        postgres.run("pg_dump", "-h", "localhost", "-p", Integer.toString(PORT), "-U", "postgres", "-f",
            postgres.folder().resolve("rights.sql").toString(), "granted");
        execute("postgres", "alter role kept rename to stranger; create role kept; drop role missing");
        execute("postgres", "create database elsewhere");
        load("elsewhere", "rights.sql");
        execute("postgres", "create role missing");

        assertEquals(List.of("consume * public", "write-only a kept"), TestDatabase.at(source("elsewhere").getUrl())
            .texts("select concat_ws(' ', permission, pattern, grantee) from lockstep.queue_rights order by 1"));
    }

    private static void migrate(String database) throws SQLException {
        execute("postgres", "create database " + database);
        new SchemaMigration(source(database), new Schema("lockstep"), "a test's database").run(Duration.ofSeconds(60));
    }

    private static void dump(String file, String... options) {
        List<String> arguments = new ArrayList<>(List.of("-h", "localhost", "-p", Integer.toString(PORT), "-U", "postgres", "-f",
            postgres.folder().resolve(file).toString()));
        arguments.addAll(List.of(options));
        arguments.add("original");
        postgres.run("pg_dump", arguments.toArray(String[]::new));
    }

    private static void load(String database, String file) {
        postgres.run("psql", "-h", "localhost", "-p", Integer.toString(PORT), "-U", "postgres", "-v", "ON_ERROR_STOP=1",
            "--single-transaction", "-q", "-f", postgres.folder().resolve(file).toString(), database);
    }

    /** A digest of the rows of each table, apart from the history of migrations. */
    private static Map<String, String> content(String database) throws SQLException {
        Map<String, String> digests = new TreeMap<>();
        try (Connection connection = source(database).getConnection(); Statement statement = connection.createStatement()) {
            List<String> tables = new ArrayList<>();
            try (ResultSet rows = statement.executeQuery(
                    "select tablename from pg_tables where schemaname = 'lockstep' and tablename <> 'flyway_schema_history'")) {
                while (rows.next()) {
                    tables.add(rows.getString(1));
                }
            }
            for (String table : tables) {
                try (ResultSet row = statement.executeQuery(
                        "select count(*) || ' ' || coalesce(md5(string_agg(t::text, '|' order by t::text)), '') from lockstep." + table + " t")) {
                    row.next();
                    digests.put(table, row.getString(1));
                }
            }
        }
        assertTrue(digests.get("partition_key").startsWith("120 "), digests::toString);
        return digests;
    }

    private static int execute(String database, String sql) throws SQLException {
        try (Connection connection = source(database).getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(sql);
            return statement.getUpdateCount();
        }
    }

    private static PGSimpleDataSource source(String database) {
        PGSimpleDataSource source = new PGSimpleDataSource();
        source.setUrl("jdbc:postgresql://localhost:" + PORT + "/" + database);
        source.setUser("postgres");
        return source;
    }
}
