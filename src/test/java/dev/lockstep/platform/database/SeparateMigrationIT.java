package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.SeparateMigration.Finding;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.flywaydb.core.Flyway;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** Tests {@code lockstep migrate}, and how a node that does not migrate checks the result. */
@NullMarked
class SeparateMigrationIT {
    private static final Schema SCHEMA = new Schema("lockstep");
    private static final String UNUSUAL_TABLES = """
        select concat(relname, ':', rights) from pg_class c, lateral (
            select string_agg(p, ' ') as rights from unnest('{select,insert,update,delete,truncate,references,trigger}'::text[]) p
            where has_table_privilege(?, c.oid, p)) r
        where relnamespace = 'lockstep'::regnamespace and relkind in ('r', 'v') and rights is distinct from 'select insert update delete'
        order by relname""";
    private static final String DENIED_FUNCTIONS = """
        select proname from pg_proc where pronamespace = 'lockstep'::regnamespace and prorettype <> 'trigger'::regtype
          and not has_function_privilege(?, oid, 'execute') order by 1""";

    private final TwoRoles roles = TwoRoles.create("separate", "The \"node\"; it's lockstep.x");
    private final TestDatabase database = roles.database();
    private final List<String> output = new CopyOnWriteArrayList<>();
    private final SeparateMigration command = command(roles.asOwner(), Map.of());

    @Test
    void grantsWhatNodesNeedAndNothingOfAnApplication() {
        command.migrate(List.of());
        roles.asOwner().execute("""
            create table lockstep.push (id bigint generated always as identity);
            create function lockstep.ack(invoice bigint) returns bigint return invoice""");
        assertRefused(this::startNode, "usage on the schema lockstep", "lockstep migrate --grant");

        command.migrate(List.of(roles.node()));

        assertEquals(List.of("disk_reserve:select insert update delete truncate", "flyway_schema_history:select", "push:",
            "queue_rights:select"), database.texts(UNUSUAL_TABLES, roles.node()));
        assertEquals(List.of("ack", "grant_queue", "lock_for_migration", "revoke_queue", "set_right"),
            database.texts(DENIED_FUNCTIONS, roles.node()));
        assertEquals("f", database.text("select has_sequence_privilege(?, 'lockstep.push_id_seq', 'usage')", roles.node()));
        assertFalse(output.toString().contains("cannot restart"), output::toString);
        startNode();

        for (String right : List.of("truncate on table lockstep.disk_reserve", "update on sequence lockstep.queue_id_seq",
            "execute on function lockstep.refresh_rights()", "select on table lockstep.flyway_schema_history")) {
            database.execute("revoke " + right + " from " + roles.quotedNode());
            assertRefused(this::startNode, right.replace(" on ", " on the "), "lockstep migrate --grant");
            database.execute("grant " + right + " to " + roles.quotedNode());
        }
    }

    /** During a move, the database refuses all DDL and every grant. */
    @Test
    void sendsNoGrantThatTheRoleHasAlready() {
        command.migrate(List.of(roles.node()));
        roles.watchDdl();

        command.migrate(List.of(roles.node()));

        assertEquals(0, roles.attemptedDdl());
    }

    @Test
    void aCheckAnUnknownRoleAndANodeChangeNothing() {
        roles.watchDdl();

        assertEquals(Finding.PENDING, command(roles.asOwner(), Map.of("LOCKSTEP_CELLS", "absent")).check());
        assertRefused(() -> command.migrate(List.of("no\nbody")), "no role \"no\\nbody\"");
        assertRefused(() -> command.migrate(List.of("public")), "no role");
        assertRefused(this::startNode, "cell lockstep has no tables", "lockstep migrate");

        assertTrue(output.toString().contains("create table \"absent\".queue"));
        assertEquals(0, roles.attemptedDdl());
    }

    @Test
    void eachScriptExtendsTheGrantsInItsOwnTransaction() {
        Flyway old = Flyway.configure().dataSource(roles.asOwner().dataSource()).locations("classpath:db-migrations")
            .defaultSchema("lockstep").placeholders(Map.of("schema", "lockstep")).target("36").load();
        old.migrate();
        MigrationSession.run(roles.asOwner().dataSource(),
            session -> new NodeGrants(session, SCHEMA, MigrationScript.of(old.info().applied())).give(roles.node()));
        database.execute("grant all on all tables in schema lockstep to pg_monitor; alter table lockstep.cursor add delayed_offset int");
        assertRefused(this::startNode, "cell lockstep has the schema of an older release", "lockstep migrate");

        // V37 creates the table, and V38 fails
        assertThrows(RuntimeException.class, () -> command.migrate(List.of()));

        assertEquals(0, roles.asNode().number("select count(*) from lockstep.dead_mark"));
        assertEquals("f", database.text("select has_table_privilege('pg_monitor', 'lockstep.dead_mark', 'select')"));
        database.execute("alter table lockstep.cursor drop delayed_offset");
        command.migrate(List.of());
        // no node of that release can be running
        assertFalse(output.toString().contains("keep serving"), output::toString);
        startNode();

        database.execute("""
            insert into lockstep.flyway_schema_history values (1000, '1000', 'later', 'SQL', 'V1000__later.sql', 1, '', now(), 1, true)""");
        assertRefused(this::startNode, "newer than this server");
        assertRefused(command::check, "newer than this server");
        assertRefused(() -> command.migrate(List.of()), "newer than this server");
    }

    @Test
    @Tag("release")
    void twoCommandsAtOnceUpgradeOneCellAndCreateAnother() {
        database.execute("drop schema lockstep");
        ReleasedData.load(6, database);
        SeparateMigration ofCells = command(database, Map.of("LOCKSTEP_CELLS", "second"));

        Stream.generate(() -> CompletableFuture.runAsync(() -> ofCells.migrate(List.of(roles.node())), task -> new Thread(task).start()))
            .limit(2).toList().forEach(CompletableFuture::join);

        assertEquals(Finding.UP_TO_DATE, ofCells.check());
        assertEquals(0, roles.asNode().number("select count(*) from second.message"));
        database.execute("drop index second.timer_waiting");
        assertEquals(Finding.PENDING, ofCells.check());
        assertTrue(output.toString().contains("create index concurrently timer_waiting on second.timer"), output::toString);
    }

    @Test
    void restoresAHistoryThatWasEmptied() {
        String entries = "select concat_ws(' ', version, description, type, script, checksum, success) from lockstep.flyway_schema_history"
            + " where version is not null order by installed_rank";
        command.migrate(List.of(roles.node()));
        List<String> before = database.texts(entries);
        database.execute("truncate lockstep.flyway_schema_history");
        assertRefused(this::startNode, "has an empty table flyway_schema_history", "lockstep migrate");
        assertEquals(Finding.PENDING, command.check());
        assertFalse(output.toString().contains("create table"), output::toString);

        Stream.generate(() -> CompletableFuture.runAsync(() -> command.migrate(List.of()), task -> new Thread(task).start()))
            .limit(2).toList().forEach(CompletableFuture::join);

        assertEquals(before, database.texts(entries));
        startNode();
    }

    @Test
    void guessesNoVersionForAHistoryThatWasEmptied() {
        command.migrate(List.of());
        database.execute("""
            delete from lockstep.flyway_schema_history;
            comment on table lockstep.flyway_schema_history is 'Lockstep has version 1000 of its schema.'""");
        assertRefused(() -> command.migrate(List.of()), "newer than this server");
        database.execute("comment on table lockstep.flyway_schema_history is null");

        assertRefused(() -> command.migrate(List.of()), "is empty", "drop schema \"lockstep\" cascade");

        assertEquals(0, database.number("select count(*) from lockstep.flyway_schema_history"));
        database.execute("drop schema \"lockstep\" cascade");
        command(database, Map.of()).migrate(List.of(roles.node()));
        startNode();
    }

    @Test
    void importsFormat1EvenIntoItsOwnSchema() {
        ReleasedData.load(1, database);
        long messages = database.number("select count(*) from public.message");
        SeparateMigration inPlace = command(database, Map.of("LOCKSTEP_SCHEMA", "public"));
        assertEquals(Finding.PENDING, inPlace.check());

        inPlace.migrate(List.of(roles.node()));

        assertEquals(messages, roles.asNode().number("select count(*) from public.message"));
        assertEquals(Finding.UP_TO_DATE, inPlace.check());
    }

    @Test
    void aNodeRepairsSequencesAndObeysThePermissionsOfQueues() {
        command.migrate(List.of(roles.node()));
        database.execute("""
            insert into lockstep.queue (id, tenant, name, namespace, task) overriding system value
            values (500, '00000000-0000-0000-0000-000000000001', 'orders', '', '')""");

        startNode();

        assertTrue(database.number("select last_value from lockstep.queue_id_seq") > 500);
        try (SqlSession node = SqlSession.open(roles.asNode())) {
            node.push("orders", "allowed").run("select lockstep.refresh_rights()").commit();
            database.execute("select lockstep.revoke_queue('write-only', '*', 'public')");
            assertEquals("42501", node.attempt("select lockstep.push('orders', '1')"));
        }
    }

    @Test
    void reportsOnlyARevocationThatHasHappened() {
        command.migrate(List.of(roles.node()));
        database.execute("grant execute on function lockstep.push to public");
        List<String> logged = new CopyOnWriteArrayList<>();
        OwnObjects own = new SchemaMigration(database.dataSource(), SCHEMA, "a test's database")
            .withDatabase(Duration.ZERO, flyway -> new OwnObjects(MigrationScript.of(flyway.info().applied())));

        FunctionRights.revokeFromPublic(roles.asNode().dataSource(), SCHEMA, own, logged::add);
        assertRefused(() -> command(roles.asNode(), Map.of()).migrate(List.of()), "Every role can call [lockstep.push(");
        FunctionRights.revokeFromPublic(roles.asOwner().dataSource(), SCHEMA, own, logged::add);

        assertEquals(List.of(false, true), logged.stream().map(line -> line.contains("That is revoked")).toList());
        assertRefused(() -> command(roles.asNode(), Map.of()).migrate(List.of("pg_monitor")), "as the owner");
    }

    private SeparateMigration command(TestDatabase login, Map<String, String> settings) {
        return new SeparateMigration(login.dataSource(), Settings.of(settings), output::add);
    }

    private void startNode() {
        new SchemaMigration(roles.asNode().dataSource(), SCHEMA, "a test's database")
            .withDatabase(Duration.ZERO, new SchemaCheck(roles.asNode().dataSource(), SCHEMA)::run);
    }

    private static void assertRefused(Executable call, String... parts) {
        String reason = assertThrows(IllegalStateException.class, call).toString();
        assertTrue(Stream.of(parts).allMatch(reason::contains), reason);
    }
}
