package dev.lockstep.platform.database;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.flywaydb.core.Flyway;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Nodes log in as {@code blue} or {@code green}. Both are members of {@code keeper}, and none of the three is a superuser. */
class SchemaOwnerIT {
    private static final Schema SCHEMA = new Schema("lockstep");
    private static final String OWNERS = """
        select relowner::regrole::text from pg_class where relnamespace = 'lockstep'::regnamespace and relname <> 'of_application'
        union select proowner::regrole::text from pg_proc where pronamespace = 'lockstep'::regnamespace
        union select typowner::regrole::text from pg_type where typnamespace = 'lockstep'::regnamespace and typname !~ 'of_application'
        order by 1""";

    private final TestDatabase database = TestDatabase.create("schema_owner");

    @BeforeEach
    void createRoles() {
        database.execute("""
            drop role if exists blue, green, keeper;
            set scram_iterations = 1;
            create role keeper login password 'secret';
            create role blue login password 'secret' in role keeper;
            create role green login password 'secret' in role keeper;
            create schema lockstep authorization keeper""");
    }

    @Test
    void oneMemberInstallsAndTheOtherLeavesItsIndexBuildAlone() {
        start(as("blue"));
        assertEquals(List.of("keeper"), database.texts(OWNERS));
        start(as("green"));

        database.execute("drop index lockstep.timer_waiting");
        try (SqlSession writer = SqlSession.open(database).run("lock table lockstep.timer in row exclusive mode")) {
            CompletableFuture<Void> first = CompletableFuture.runAsync(new DeferredIndexes(as("blue").dataSource(), SCHEMA)::build);
            await().until(() -> waitingSessions() == 1);
            CompletableFuture<Void> second = CompletableFuture.runAsync(new DeferredIndexes(as("green").dataSource(), SCHEMA)::build);
            await().until(() -> second.isDone() || waitingSessions() == 2);
            assertEquals(1, waitingSessions());
            writer.rollback();
            CompletableFuture.allOf(first, second).join();
        }
    }

    @Test
    void pushesInSqlWorkAfterAnUpgradeByAMember() {
        migrateAsEarlierRelease("keeper", "20");

        start(as("blue"));

        assertEquals(List.of("keeper"), database.texts(OWNERS));
        database.execute("""
            update lockstep.system_switch set is_on = false where name like '%nodes';
            insert into lockstep.queue (tenant, name, namespace, task)
            values ('00000000-0000-0000-0000-000000000001', 'orders', '', '')""");
        try (SqlSession sql = SqlSession.open(as("green"))) {
            sql.push("orders", "one").commit();
        }
        assertEquals(1, database.number("select count(*) from lockstep.intake"));
    }

    @Test
    void aMemberHandsOverWhatAnEarlierReleaseGaveIt() {
        migrateAsEarlierRelease("blue", "26");
        as("blue").execute("create table lockstep.of_application (id integer)");

        start(as("blue"));

        assertEquals(List.of("keeper"), database.texts(OWNERS));
        assertEquals("blue", database.text("select tableowner from pg_tables where tablename = 'of_application'"));
    }

    @Test
    void aUserWhoIsNoMemberKeepsItsTablesWhenASuperuserUpgrades() {
        database.execute("revoke keeper from blue; grant all on schema lockstep to blue");
        migrateAsEarlierRelease("blue", "20");

        start(database);

        assertEquals(List.of("blue"), database.texts(OWNERS));
        start(as("blue"));
    }

    private long waitingSessions() {
        return database.number("select count(*) from pg_stat_activity where datname = current_database() and wait_event_type = 'Lock'");
    }

    private TestDatabase as(String user) {
        return TestDatabase.at(database.url() + "?user=" + user + "&password=secret");
    }

    private static void start(TestDatabase login) {
        new SchemaMigration(login.dataSource(), SCHEMA, "a test's database").run(Duration.ofSeconds(60));
    }

    private void migrateAsEarlierRelease(String user, String version) {
        Flyway.configure().dataSource(as(user).dataSource()).locations("classpath:db-migrations").defaultSchema(SCHEMA.name())
            .placeholders(Map.of("schema", SCHEMA.quotedName())).target(version).load().migrate();
    }
}
