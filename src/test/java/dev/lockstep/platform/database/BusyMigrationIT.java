package dev.lockstep.platform.database;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Migrates released data beside sessions that lock the tables as jobs do. {@code RollingUpgradeBeforeRelease} has real handlers. */
@NullMarked
@Tag("release")
class BusyMigrationIT {
    private static final Schema SCHEMA = new Schema("lockstep");
    private static final String CLAIM = "select from lockstep.cursor where false for update";
    private static final String ACK = "delete from lockstep.open_message where false";
    private static final String WORK = "select pg_sleep(? - random())";
    private static final String VERSION = "select max(version::integer) from lockstep.flyway_schema_history";
    private static final String AWAITED = """
        select relation::regclass::text from pg_locks l join pg_database d on d.oid = l.database
        where d.datname = current_database() and mode = 'AccessExclusiveLock' and not granted""";

    private final TestDatabase database = TestDatabase.create("busy_migration");
    private final List<CompletableFuture<?>> workers = new ArrayList<>();
    private volatile boolean isOver;

    /** A job that has died in a deadlock, or has waited for a third of the default lease, fails the test here. */
    @AfterEach
    void endJobs() {
        isOver = true;
        workers.forEach(CompletableFuture::join);
    }

    /** From format 7, V38 needs the cursors too. */
    @ParameterizedTest
    @ValueSource(ints = {8, 7})
    void getsItsTurnAmongOrderedJobs(int format) {
        ReleasedData.load(format, database);
        startOrderedJobs(1.5);

        migrate();
    }

    @Test
    void getsItsTurnAmongJobsOfBothKinds() {
        migrateBesideBothKinds(1.5);
    }

    @Test
    @Tag("release")
    void getsItsTurnAmongJobsOfFiveSeconds() {
        migrateBesideBothKinds(5);
    }

    private void migrateBesideBothKinds(double seconds) {
        ReleasedData.load(8, database);
        startOrderedJobs(seconds - 0.5);
        startJobs(session -> session.run(CLAIM).run(ACK).commit().run(ACK).run(WORK, seconds));

        migrate();
    }

    /** Each job reads its queue. So does the firing of timers, which holds their table meanwhile. */
    @Test
    void addsTriggersBesideALongReaderAndFiringTimers() {
        ReleasedData.load(11, database);
        String read = "select from lockstep.queue where false for key share";
        startJobs(session -> session.run("delete from lockstep.timer where false").run(read).run("select pg_sleep(random() / 20)"));
        try (SqlSession job = session().run(read)) {
            new SchemaMigration(database.dataSource(), SCHEMA, "a test's database", Duration.ofSeconds(20)).run(Duration.ZERO);

            assertTrue(database.number(VERSION) >= 47);
            job.commit();
        }
    }

    @Test
    void namesOnlyTheWritersThatKeepATriggerFromItsTable() {
        ReleasedData.load(11, database);
        try (SqlSession writer = session().run("set application_name = 'writer'").run("delete from lockstep.queue where false");
             SqlSession reader = session().run("set application_name = 'reader'").run("select from lockstep.queue")) {
            SchemaMigration impatient = new SchemaMigration(database.dataSource(), SCHEMA, "a test's database", Duration.ofSeconds(2));

            String reason = assertThrows(IllegalStateException.class, () -> impatient.run(Duration.ZERO)).toString();

            assertTrue(reason.contains("\"writer\"") && !reason.contains("\"reader\""), reason);
            writer.commit();
            reader.commit();
        }
    }

    @Test
    void leavesTheCursorsFreeWhileALongJobHoldsItsAck() {
        ReleasedData.load(8, database);
        try (SqlSession job = session().run(ACK); SqlSession pop = session()) {
            CompletableFuture<?> migration = inBackground(this::migrate);
            for (int pops = 0; pops < 3; pops++) {
                awaitWaitFor("lockstep.open_message");
                pop.run(CLAIM).commit();
            }
            assertFalse(migration.isDone());

            job.commit();
            migration.join();
        }
    }

    /** PostgreSQL may check the job for a deadlock at any moment, so the migration must not wait for a job that waits for it. */
    @Test
    void givesWayToJobsThatTakeTheTablesInTheOtherOrder() {
        ReleasedData.load(8, database);
        CompletableFuture<?> migration;
        try (SqlSession ordered = session().run(CLAIM)) {
            startJobs(session -> session.run(ACK).run("select pg_sleep(random() / 2)").run(CLAIM));
            migration = inBackground(this::migrate);
            await().until(() -> !database.texts(AWAITED + " and waitstart < now() - interval '100 ms'").isEmpty());
            ordered.commit();
        }
        migration.join();
    }

    @Test
    void givesUpWithoutAChangeAndNamesTheSessionInItsWay() {
        ReleasedData.load(8, database);
        try (SqlSession job = session().run("set application_name = 'export'").run(ACK)) {
            String pid = database.text("select pid from pg_stat_activity where application_name = 'export'");
            SchemaMigration impatient = new SchemaMigration(database.dataSource(), SCHEMA, "a test's database", Duration.ofSeconds(2));

            String reason = assertThrows(IllegalStateException.class, () -> impatient.run(Duration.ZERO)).toString();

            assertTrue(reason.matches(".*open_message.*pid " + pid + ", .*\"export\".* for at least [1-9]\\d* s.*"), reason);
            assertEquals(39, database.number(VERSION));
            job.commit();
        }
    }

    @Test
    void aFailedScriptLeavesTheSchemaOfThePreviousRelease() {
        ReleasedData.load(8, database);
        database.execute("alter table lockstep.open_message add column after_delay boolean");

        assertThrows(RuntimeException.class, this::migrate);

        assertEquals(39, database.number(VERSION));
        database.execute("alter table lockstep.open_message drop column after_delay");
        migrate();
    }

    @ParameterizedTest
    @ValueSource(ints = {38, 41})
    void aScriptCommitsTogetherWithItsRowInTheHistory(int version) {
        ReleasedData.load(7, database);
        database.execute("""
            create function crash() returns trigger language plpgsql
                as $$ begin perform pg_terminate_backend(pg_backend_pid()); return null; end $$;
            create constraint trigger crash after insert on lockstep.flyway_schema_history initially deferred
                for each row when (new.version = '%d') execute function crash()""".formatted(version));

        assertThrows(RuntimeException.class, this::migrate);

        database.execute("drop function crash cascade");
        migrate();
    }

    private void migrate() {
        new SchemaMigration(database.dataSource(), SCHEMA, "a test's database").run(Duration.ZERO);
        assertTrue(database.number(VERSION) >= 42);
    }

    private void awaitWaitFor(String table) {
        await().pollInterval(Duration.ofMillis(10)).until(() -> database.texts(AWAITED).contains(table));
    }

    private void startOrderedJobs(double seconds) {
        startJobs(session -> session.run(CLAIM).run(WORK, seconds));
    }

    private void startJobs(Consumer<SqlSession> job) {
        AtomicInteger started = new AtomicInteger();
        for (int slot = 0; slot < 8; slot++) {
            workers.add(inBackground(() -> {
                try (SqlSession session = session()) {
                    started.incrementAndGet();
                    while (!isOver) {
                        job.accept(session);
                        session.commit();
                    }
                }
            }));
        }
        await().until(() -> started.get() == 8);
    }

    private SqlSession session() {
        return SqlSession.open(database).run("set lock_timeout = '20s'").commit();
    }

    private static CompletableFuture<?> inBackground(Runnable work) {
        return CompletableFuture.runAsync(work, task -> new Thread(task).start());
    }
}
