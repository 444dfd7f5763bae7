package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.postgresql.PGConnection;
import org.postgresql.ds.PGSimpleDataSource;

/** Runs the migrations on the test's own PostgreSQL. */
class SchemaMigrationIT {
    private static final Duration LIMIT = Duration.ofSeconds(60);

    private final TestDatabase created = TestDatabase.create("migrated");
    private final DataSource database = created.dataSource();

    @Test
    void migratesAnEmptyDatabaseOnce() throws SQLException {
        new SchemaMigration(database, new Schema("lockstep"), "a test's database").run(LIMIT);
        long applied = applied();
        assertTrue(applied > 0);

        new SchemaMigration(database, new Schema("lockstep"), "a test's database").run(LIMIT);
        assertEquals(applied, applied());
    }

    @Test
    void closesTheFunctionsThatARestoreWithoutPrivilegesHasOpened() {
        SchemaMigration migration = new SchemaMigration(database, new Schema("lockstep"), "a test's database");
        migration.run(LIMIT);
        created.execute("update pg_proc set proacl = null where pronamespace = 'lockstep'::regnamespace;"
            + " grant execute on function lockstep.push to pg_monitor");

        migration.run(LIMIT);

        String callable = "select proname from pg_proc where pronamespace = 'lockstep'::regnamespace and prosecdef"
            + " and has_function_privilege(?, oid, 'execute')";
        assertEquals(List.of(), created.texts(callable, "public"));
        assertEquals(List.of("push"), created.texts(callable, "pg_monitor"));
    }

    @Test
    void startsAgainIfTheConnectionIsLost() throws SQLException {
        AtomicInteger connections = new AtomicInteger();
        DataSource losing = (DataSource) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {DataSource.class},
            (proxy, method, arguments) -> {
                Object response = method.invoke(database, arguments);
                if (response instanceof Connection connection && connections.incrementAndGet() == 2) {
                    lose(connection);
                }
                return response;
            });

        new SchemaMigration(losing, new Schema("lockstep"), "a database that closes connections").run(LIMIT);

        assertTrue(connections.get() > 3, "connections " + connections);
        assertTrue(applied() > 0);
    }

    private void lose(Connection connection) throws SQLException {
        execute("select pg_terminate_backend(" + connection.unwrap(PGConnection.class).getBackendPID() + ", 10000)");
    }

    @Test
    void refusesASchemaThatIsNewerThanTheCode() throws SQLException {
        new SchemaMigration(database, new Schema("lockstep"), "a test's database").run(LIMIT);
        execute("""
                insert into lockstep.flyway_schema_history (installed_rank, version, description, type, script, checksum, installed_by, execution_time, success)
                values (100000, '100000', 'of a later release', 'SQL', 'V100000__later.sql', 1, 'postgres', 1, true)""");

        String refusal = assertThrows(IllegalStateException.class, () -> new SchemaMigration(database, new Schema("lockstep"), "a test's database").run(LIMIT)).getMessage();

        assertTrue(refusal.contains("newer than this server"), refusal);
    }

    @Test
    void namesTheRemedyForAHistoryThatWasMovedAway() throws SQLException {
        SchemaMigration migration = new SchemaMigration(database, new Schema("lockstep"), "a test's database");
        String version = migration.run(LIMIT);
        execute("alter table lockstep.flyway_schema_history set schema public");

        String refusal = assertThrows(IllegalStateException.class, () -> migration.run(LIMIT)).getMessage();

        assertTrue(refusal.contains("move it back"), refusal);
        execute("alter table public.flyway_schema_history set schema lockstep");
        assertEquals(version, migration.run(LIMIT));
    }

    @Test
    void allowsAScriptToRunLongerThanACall() throws SQLException {
        execute("""
                create schema delays;
                create function delays.take_time() returns event_trigger language plpgsql as $$ begin perform pg_sleep(1.5); end $$;
                create event trigger slow on ddl_command_end when tag in ('CREATE SEQUENCE') execute function delays.take_time()""");
        PGSimpleDataSource impatient = created.dataSource();
        impatient.setSocketTimeout(1);

        new SchemaMigration(impatient, new Schema("lockstep"), "a slow database").run(LIMIT);

        assertTrue(applied() > 0);
    }

    /** Flyway holds its lock in a second transaction, which is idle meanwhile. */
    @ParameterizedTest
    @ValueSource(strings = {"transaction_timeout", "idle_in_transaction_session_timeout"})
    void allowsAScriptToRunLongerThanATransaction(String limit) throws SQLException {
        execute("""
                create schema delays;
                create function delays.take_time() returns event_trigger language plpgsql as $$
                begin
                    perform pg_sleep(6) from pg_event_trigger_ddl_commands() where object_identity = 'lockstep.kv_version';
                end $$;
                create event trigger slow on ddl_command_end when tag in ('CREATE SEQUENCE') execute function delays.take_time();
                alter database migrated set %s = '5s'""".formatted(limit));

        new SchemaMigration(database, new Schema("lockstep"), "a slow database").run(Duration.ZERO);

        assertTrue(applied() > 0);
    }

    @Test
    void startsBehindAProxyThatPoolsNothing() throws IOException, SQLException {
        try (RenumberingRelay relay = new RenumberingRelay(created); Connection connection = relay.relayed().open()) {
            new SchemaMigration(relay.relayed().dataSource(), new Schema("lockstep"), "a test's database").run(LIMIT);
            assertTrue(applied() > 0);

            // each cell asks, and may get the same connection from the pool
            assertTrue(Pooler.serves(connection));
            for (int cell = 0; cell < 2; cell++) {
                assertFalse(Pooler.losesStatements(connection, relay.relayed().dataSource()));
            }
        }
    }

    /** Both keep their histories apart, in either order. */
    @Test
    void leavesTheTablesAndMigrationsOfAnApplicationAlone(@TempDir Path scripts) throws IOException, SQLException {
        Files.writeString(scripts.resolve("V1__stock.sql"), "create table message (note text); insert into message values ('ours')");
        Flyway application = Flyway.configure().dataSource(database).locations("filesystem:" + scripts).load();
        application.migrate();

        new SchemaMigration(database, new Schema("lockstep"), "a test's database").run(LIMIT);
        Files.writeString(scripts.resolve("V2__more.sql"), "insert into message values ('ours, too')");

        assertEquals(1, application.migrate().migrationsExecuted);
        assertEquals(2, created.number("select count(*) from message"));
        new SchemaMigration(database, new Schema("lockstep"), "a test's database").run(LIMIT);
    }

    /** An administrator may create the schema for a user that may not. */
    @Test
    void usesAnEmptySchemaOfAUserWhoMayNotCreateOne() throws SQLException {
        execute("drop role if exists tenant; create role tenant login password 'tenant'; create schema given authorization tenant");
        PGSimpleDataSource ofTenant = created.dataSource();
        ofTenant.setUser("tenant");
        ofTenant.setPassword("tenant");

        String refusal = assertThrows(IllegalStateException.class,
            () -> new SchemaMigration(ofTenant, new Schema("other"), "a test's database").run(LIMIT)).getMessage();
        assertTrue(refusal.contains("permission denied for database") && refusal.contains("LOCKSTEP_PG_DATABASE"), refusal);
        new SchemaMigration(ofTenant, new Schema("given"), "a test's database").run(LIMIT);

        assertEquals(0, created.number("select count(*) from given.message"));
        execute("drop owned by tenant cascade; drop role tenant");
    }

    private long applied() throws SQLException {
        try (Connection connection = database.getConnection(); Statement statement = connection.createStatement();
                ResultSet result = statement.executeQuery("select count(*) from lockstep.flyway_schema_history where success")) {
            result.next();
            return result.getLong(1);
        }
    }

    private void execute(String sql) throws SQLException {
        try (Connection connection = database.getConnection(); Statement statement = connection.createStatement()) {
            statement.execute(sql);
        }
    }
}
