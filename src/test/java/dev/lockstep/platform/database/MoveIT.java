package dev.lockstep.platform.database;

import static dev.lockstep.platform.database.MovingServers.SMALL;
import static dev.lockstep.platform.database.MovingServers.WRITE;
import static dev.lockstep.platform.database.MovingServers.takesWrites;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.database.MovingServers.Pair;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import io.zonky.test.db.postgres.embedded.EmbeddedPostgres;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The command {@code move-database}. Skipped if no PostgreSQL is installed. */
@Tag("release")
class MoveIT implements MoveCheckCases, MoveCopyCases, MoveSwitchCases {
    private static MovingServers servers;

    @BeforeAll
    static void start() throws IOException {
        servers = new MovingServers();
    }

    @AfterAll
    static void stop() {
        if (servers != null) {
            servers.close();
        }
    }

    /** The move of a failed test would keep workers that the next tests need. */
    @AfterEach
    void stopReplication() {
        TestDatabase server = servers.newServer();
        server.texts("select datname from pg_database where oid in (select subdbid from pg_subscription where subenabled)")
            .forEach(name -> servers.database(server.port(), name)
                .execute("begin read write; set session_replication_role = replica; alter subscription lockstep_move disable; commit"));
    }

    @Override
    public MovingServers servers() {
        return servers;
    }

    @Test
    void keepsEveryMessageOnceWhileClientsAndHandlersWork() {
        Pair pair = servers.create("shop");
        pair.from.execute(MoveLoad.TABLES);
        pair.from.execute("create table by_libpq (id serial primary key)");
        String url = "jdbc:postgresql://localhost:%d,localhost:%d/shop".formatted(pair.to.port(), pair.from.port());
        // the node knows both hosts from its start, which saves the restart after --copy
        servers.newServer().execute("alter database shop set default_transaction_read_only = on");
        try (ServerProcess server = ServerProcess.named("move").running(LockstepArchive.fileWith("dev.lockstep.worker.scripted"))
                .on(pair.to).with("LOCKSTEP_PG_URL", url).start()) {
            servers.oldServer().execute("create role biller");
            servers.newServer().execute("create role biller");
            pair.from.execute("select lockstep.grant_queue('consume', 'bills', 'biller')");
            Broker broker = new Broker(server.http());
            try (MoveLoad orders = new MoveLoad(broker, url, pair.to.password())) {
                orders.awaitHandled();
                pair.move(0, "--copy");
                pair.executeByLibpq("insert into by_libpq default values");
                String output = switchUnderSteps(pair, broker);
                pair.executeByLibpq("insert into by_libpq default values");
                assertEquals(2, pair.to.number("select count(*) from by_libpq"));
                orders.awaitHandled();
                orders.verify(pair.to);
                long pause = Long.parseLong(output.replaceFirst("(?s).*a pause of (\\d+) ms.*", "$1"));
                System.out.println(output + "The application's longest wait was " + orders.longestGap().toMillis() + " ms.");
                assertTrue(pause < 5000, output);
            }
            assertEquals(201, broker.push("after-the-move", "new", null, 1).status());
            assertEquals(List.of("bills"), pair.to.texts("select pattern from lockstep.queue_rights where grantee = 'biller'"));
        }
    }

    private static String switchUnderSteps(Pair pair, Broker broker) {
        try (StepLoad steps = new StepLoad(broker)) {
            steps.awaitSteps();
            String output = pair.move(0);
            steps.awaitSteps();
            steps.verify();
            return output;
        }
    }

    /** An exception from the output leaves the command no chance to clean up. */
    @Test
    @Tag("release")
    void goesOnAfterAnInterruptionAtEachStep() {
        Pair pair = servers.small("interrupted");
        Set<String> seen = new HashSet<>();
        List<String> writers = new ArrayList<>();
        for (boolean isDone = false; !isDone;) {
            try {
                pair.move(0, line -> {
                    if (seen.add(line.replaceAll("\\d", ""))) {
                        throw new CancellationException(line);
                    }
                });
                isDone = true;
            } catch (CancellationException interrupted) {
                writers.add((takesWrites(pair.from) ? "old" : "") + (takesWrites(pair.to) ? "new" : ""));
            }
        }

        assertTrue(String.join(",", writers).matches("(old,)+,(old,)+(,)+new(,new)+"), writers::toString);
        assertEquals(writers.stream().filter(writer -> !writer.isEmpty()).count(), pair.to.number("select count(*) from \"Order's\""));
        assertEquals(0, pair.to.number("select count(*) from pg_event_trigger"));
        assertEquals(0, servers.oldServer().number("select count(*) from pg_replication_slots where database = 'interrupted'"));
        assertTrue(pair.move(1, "--cancel").contains("cannot be cancelled"));
        servers.oldServer().execute("alter database interrupted allow_connections true");
        assertEquals("on", pair.from.text("show transaction_read_only"));
        assertTrue(pair.move(1, "--cancel").contains("cannot be cancelled"));
        servers.oldServer().execute("alter database interrupted allow_connections false");

        // without the new database, nobody knows what it has taken
        servers.newServer().execute("drop database interrupted with (force)");
        servers.newServer().execute("create database interrupted");
        assertTrue(pair.move(1).contains("may have been moved"));
        assertTrue(pair.move(1, "--cancel").contains("may have been moved"));
        assertFalse(takesWrites(pair.from));
    }

    @Test
    @Tag("sample")
    void guardsBothDatabasesUntilItIsCancelled() {
        Pair pair = servers.small("cancelled");
        pair.move(0, line -> {
            if (line.startsWith("Copying the rows")) {
                assertTrue(pair.move(1, "--cancel").contains("Another move-database"));
            }
        }, "--copy");
        assertFalse(takesWrites(pair.to));
        try (SqlSession old = SqlSession.open(pair.from)) {
            Stream.of("alter table \"Order's\" add note text", "create table more (id int)", "drop table \"Order's\"")
                .forEach(change -> assertEquals("55000", old.attempt(change), change));
            old.run("create temporary table own (id serial primary key); drop table own; create table if not exists \"Order's\" ()");
        }

        // a superuser's open transaction is ended, and what has come up since the check reopens the old database
        try (SqlSession open = SqlSession.open(pair.from); SqlSession late = SqlSession.open(pair.from)) {
            open.run(WRITE);
            String output = pair.move(1, line -> {
                if (line.startsWith("Fencing")) {
                    late.run(WRITE).run("prepare transaction 'late'");
                }
            });
            assertTrue(output.contains("Prepared transactions") && output.contains("open again"), output);
            assertThrows(AssertionError.class, open::commit);
        }
        pair.from.execute("rollback prepared 'late'");
        assertTrue(takesWrites(pair.from));

        assertThrows(CancellationException.class, () -> pair.move(0, line -> {
            if (line.contains("is fenced")) {
                throw new CancellationException();
            }
        }));
        assertTrue(pair.move(1, "--check").contains("both databases are closed"));
        pair.move(0, "--cancel");
        pair.from.execute("alter table \"Order's\" add note text");
        assertTrue(takesWrites(pair.from));
        assertFalse(takesWrites(pair.to));
        assertEquals(0, servers.oldServer().number("select count(*) from pg_replication_slots where database = 'cancelled'"));
        assertTrue(pair.move(1).contains("The new database is not empty"));
    }

    @Test
    void refusesWhatItCannotMoveAndChangesNothing() {
        Pair pair = servers.small("refused");
        assertTrue(pair.move(0, "--check").contains("Nothing is in the way"));
        pair.from.execute("""
            create table keyless (id int); create table deferred (id int primary key deferrable);
            create table documents (body json); alter table documents replica identity full;
            create table computed (a int, b int generated always as (a) stored primary key);
            create unlogged table cache (id int primary key); create materialized view report as select 1;
            create role stranger; grant select on keyless to stranger; select lo_create(4711);
            create trigger everywhere before update on keyless for each row execute function suppress_redundant_updates_trigger();
            alter table keyless enable always trigger everywhere; alter database refused set work_mem = '7MB'""");
        pair.from.execute("select pg_create_logical_replication_slot('reader', 'pgoutput')");
        pair.to.execute("create table leftover (id int); alter role postgres in database refused set default_transaction_read_only = off");

        String output = pair.move(1, "--old-from-new=dbname=nowhere");

        Stream.of("replica identity full: deferred, keyless", "cannot be compared.*: documents", "generated.*: computed",
                "Unlogged.*: cache", "Materialized.*: report", "lacks roles.*: stranger", "Large objects.*: 4711",
                "Triggers.*: everywhere on", "slots: reader", "not empty.*: leftover", "read_only.*: postgres", "cannot replicate.*nowhere")
            .forEach(text -> assertTrue(output.replace("public.", "").lines().anyMatch(line -> line.matches("STOP .*" + text + ".*")),
                text + " in " + output));
        assertTrue(output.contains("work_mem=7MB") && !output.contains("secret"), output);
        assertEquals(0, pair.from.number("select count(*) from pg_publication"));
        assertEquals(0, pair.to.number("select count(*) from pg_db_role_setting s join pg_database d on d.oid = s.setdatabase"
            + " where d.datname = 'refused' and s.setrole = 0"));
    }

    @Test
    @Tag("release")
    void refusesServersThatDoNotFit() {
        Pair pair = servers.create("unfit").reversed();
        String output = pair.move(1, "--check");
        Stream.of("has no Lockstep", "needs wal_level = logical").forEach(text -> assertTrue(output.contains(text), output));
        String version = "select current_setting('server_version_num')::int / 10000";
        assertEquals(pair.to.number(version) < pair.from.number(version), output.contains("older major version"), output);
        assertTrue(pair.move(1, "--check", "--programs=/nowhere").contains("cannot be run"));
    }

    @Test
    @Tag("release")
    void refusesAnOldServerThatLosesUpdates() throws IOException, InterruptedException {
        try (EmbeddedPostgres faulty = EarlierPostgres.start("15.5.0")) {
            Pair pair = servers.create("faulty", faulty.getPort());
            pair.from.execute(SMALL);
            String output = pair.move(1);
            assertTrue(output.matches("(?s).*STOP +The old server runs PostgreSQL 15.5.*15.6 or newer.*Nothing was changed.*"), output);
            assertTrue(takesWrites(pair.from));
        }
    }
}
