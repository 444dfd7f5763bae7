package dev.lockstep.platform.database;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.postgresql.ds.PGSimpleDataSource;

/** Migrations and index builds behind a PgBouncer that gives each transaction another session. */
class PooledUpgradeIT {
    private static final Schema SCHEMA = new Schema("lockstep");
    /** A build that has waited for longer than the sessions' limits. */
    private static final String OVERDUE = """
        from pg_stat_activity where datname = current_database() and query like '%create index concurrently%' and wait_event_type = 'Lock'
            and query_start < clock_timestamp() - interval '3.2 seconds'""";
    private static final String WAITING = "from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'";

    private static TestDatabase database;

    private PgBouncer pooler;

    @BeforeAll
    static void migrate() {
        database = TestDatabase.create("pooled_upgrade");
        new SchemaMigration(database.dataSource(), SCHEMA, "a test's database").run(Duration.ofSeconds(60));
        database.execute("alter database pooled_upgrade set lock_timeout = '3s'");
    }

    @BeforeEach
    void start() throws IOException {
        database.execute("alter database pooled_upgrade reset statement_timeout; drop index if exists lockstep.timer_waiting");
        pooler = new PgBouncer(database, "server_round_robin = 1");
    }

    @AfterEach
    void stop() {
        if (pooler != null) {
            pooler.close();
        }
    }

    @Test
    void migrationsLeaveNothingInTheSessions() throws SQLException {
        assertEquals(List.of(), pooler.leftovers());

        new SchemaMigration(pooler.pooled().dataSource(), new Schema("cell"), "a test's database").run(Duration.ofSeconds(60));

        assertEquals(List.of(), pooler.leftovers());
    }

    @Test
    void migrationsReadCommittedDataWhateverTheSessionsDefaultIs() {
        database.execute("""
            create table levels (level text);
            create function note_level() returns event_trigger language plpgsql
                as $$ begin insert into public.levels values (current_setting('transaction_isolation')); end $$;
            create event trigger noted on ddl_command_end when tag in ('ALTER TABLE') execute function note_level()""");
        pooler.runInEachSession("set default_transaction_isolation = 'repeatable read'");

        new SchemaMigration(pooler.pooled().dataSource(), new Schema("second_cell"), "a test's database").run(Duration.ofSeconds(60));

        assertEquals(List.of("read committed"), database.texts("select distinct level from levels"));
        assertEquals(List.of("read committed"),
            MigrationSession.call(pooler.pooled().dataSource(), session -> session.texts("show transaction_isolation")));
    }

    @Test
    void anIndexBuildOutlastsTheLimitsAndRestoresThem() throws SQLException {
        database.execute("alter database pooled_upgrade set statement_timeout = '3s'");
        assertEquals(List.of(), pooler.leftovers());
        DeferredIndexes indexes = new DeferredIndexes(pooler.pooled().dataSource(), SCHEMA);
        try (SqlSession writer = writer()) {
            CompletableFuture<Void> build = CompletableFuture.runAsync(indexes::build);
            await().until(() -> build.isDone() || database.number("select count(*) " + OVERDUE) == 1);
            writer.rollback();
            build.join();
        }

        assertTrue(indexes.check());
        assertEquals(List.of(), pooler.leftovers());
    }

    @Test
    void aCancelledBuildLeavesNothingAndIsRepeated() throws SQLException {
        assertEquals(List.of(), pooler.leftovers());
        DeferredIndexes indexes = new DeferredIndexes(pooler.pooled().dataSource(), SCHEMA);
        try (SqlSession writer = writer()) {
            CompletableFuture<Void> build = CompletableFuture.runAsync(indexes::build);
            await().until(() -> database.number("select count(*) " + WAITING) == 1);
            indexes.cancel();
            await().until(build::isCompletedExceptionally);
            writer.rollback();
        }
        assertEquals(List.of(), pooler.leftovers());

        indexes.build();
        assertTrue(indexes.check());
    }

    @Test
    void onlyAPoolerOfTransactionsSharesSessions() throws IOException, SQLException {
        pooler.leftovers();
        try (PgBouncer ofSessions = new PgBouncer(database, "pool_mode = session"); PgBouncer lastInFirstOut = new PgBouncer(database)) {
            assertTrue(Pooler.sharesSessions(pooler.pooled().dataSource()));
            assertTrue(Pooler.sharesSessions(lastInFirstOut.pooled().dataSource()));
            assertFalse(Pooler.sharesSessions(ofSessions.pooled().dataSource()));
            assertFalse(Pooler.sharesSessions(database.dataSource()));
        }
    }

    @Test
    void onlyAPoolerOfTransactionsLosesPreparedStatements() throws IOException, SQLException {
        try (PgBouncer ofSessions = new PgBouncer(database, "pool_mode = session")) {
            for (PgBouncer one : List.of(pooler, ofSessions)) {
                PGSimpleDataSource source = TestDatabase.at(one.url()).dataSource();
                try (Connection connection = source.getConnection()) {
                    assertEquals(one == pooler, Pooler.losesStatements(connection, source));
                }
            }
        }
    }

    @Test
    void aServerWithoutTheLauncherIsToldWhatToRemove() {
        PGSimpleDataSource source = pooler.pooled().dataSource();
        source.setOptions("-c statement_timeout=29000");
        SchemaMigration start = new SchemaMigration(source, SCHEMA, "a test's database");

        String refusal = assertThrows(IllegalStateException.class, () -> start.run(Duration.ofSeconds(60))).getMessage();

        assertTrue(refusal.contains("remove it from the data source"), refusal);
    }

    private static SqlSession writer() {
        return SqlSession.open(database).run("lock table lockstep.timer in row exclusive mode");
    }
}
