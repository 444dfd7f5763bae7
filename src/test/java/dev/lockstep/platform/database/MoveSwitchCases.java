package dev.lockstep.platform.database;

import static dev.lockstep.platform.database.MovingServers.WRITE;
import static dev.lockstep.platform.database.MovingServers.assertPrinted;
import static dev.lockstep.platform.database.MovingServers.takesWrites;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.platform.database.MovingServers.Pair;
import dev.lockstep.testing.SqlSession;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Part of {@link MoveIT}: the new database opens only as an exact copy, and then takes everybody's writes. */
@NullMarked
interface MoveSwitchCases {
    MovingServers servers();

    @Test
    @Tag("sample")
    default void opensTheOldDatabaseAgainIfPartitionsOrCursorsDiffer() {
        Pair pair = servers().small("differing");
        pair.from.execute("""
            create table lockstep.partition (id int primary key, gone int); insert into lockstep.partition values (1), (2);
            alter table lockstep.partition drop gone, add next_offset bigint default 7;
            create table lockstep.cursor (id int primary key); insert into lockstep.cursor values (1)""");
        pair.move(0, "--copy");

        changeCopy(pair, "update lockstep.partition set next_offset = 6 where id = 1");
        assertPrinted(pair.move(1), "differs from the old database: lockstep.partition\\. .*open again; use --cancel");
        assertTrue(takesWrites(pair.from));
        assertFalse(takesWrites(pair.to));

        changeCopy(pair, "update lockstep.partition set next_offset = 7 where id = 1; delete from lockstep.cursor");
        assertPrinted(pair.move(1), "differs from the old database: lockstep.cursor\\. ");
        changeCopy(pair, "insert into lockstep.cursor values (1)");
        pair.move(0);
    }

    @Test
    default void opensTheOldDatabaseAgainIfTheLastChangesWereSkipped() {
        Pair pair = servers().small("skipped");
        pair.from.execute(WRITE + "; " + WRITE);
        String output = pair.moveWith(1, "Fencing", () -> {
            changeCopy(pair, "delete from \"Order's\"");
            pair.from.execute("update \"Order's\" set id = 0 where id = 1; delete from \"Order's\" where id = 2");
        });
        assertPrinted(output, "found no row \\(2;.*open again");
        assertTrue(takesWrites(pair.from));
        assertFalse(takesWrites(pair.to));
        pair.move(0, "--cancel");
    }

    @Test
    default void keepsTheRightOfARoleThatReachesTheNewServerLate() {
        Pair pair = servers().create("late");
        new SchemaMigration(pair.from.dataSource(), new Schema("lockstep"), "a test's database").run(Duration.ofSeconds(60));
        pair.from.execute("create table lockstep.invoice (id smallint generated always as identity primary key);"
            + " insert into lockstep.invoice default values");
        String output = pair.moveWith(1, "Fencing",
            () -> pair.from.execute("create role latecomer; select lockstep.grant_queue('consume', 'bills', 'latecomer')"));
        assertPrinted(output, "lacks roles.*: latecomer.*open again");
        await().until(() -> pair.to.number("select count(*) from lockstep.role_right where role_name = 'latecomer'") == 1);
        servers().newServer().execute("create role latecomer");
        pair.move(0);
        assertEquals(List.of("bills"), pair.to.texts("select pattern from lockstep.queue_rights where grantee = 'latecomer'"));
        assertEquals(2, pair.to.number("select nextval('lockstep.invoice_id_seq')"), "an application's sequence moves too");
    }

    @Test
    @Tag("sample")
    default void leavesNoPooledSessionReadOnly() throws IOException {
        Pair pair = servers().small("pooled");
        pair.move(0, "--copy");
        try (PgBouncer pooler = new PgBouncer(pair.to, "default_pool_size = 1");
                SqlSession brake = SqlSession.open(servers().newServer())) {
            // holds up the transaction that opens the new database, so that the pooler connects during it
            brake.run("alter database pooled set work_mem = '5MB'");
            CompletableFuture<String> move = CompletableFuture.supplyAsync(() -> pair.move(0));
            await().until(() -> servers().newServer().number(
                "select count(*) from pg_stat_activity where datname = 'pooled' and wait_event = 'transactionid'") == 1);
            assertEquals("on", pooler.pooled().text("show transaction_read_only"));
            brake.rollback();
            move.join();
            assertEquals("off", pooler.pooled().text("show transaction_read_only"));

            pooler.reconnect();
            pair.through(pooler.pooled()).executeByLibpq(WRITE);
            assertEquals(1, pair.to.number("select count(*) from \"Order's\""));
        }
    }

    @Test
    default void refusesToWorkThroughAPooler() throws IOException {
        Pair pair = servers().small("indirect");
        try (PgBouncer pooler = new PgBouncer(pair.to, "default_pool_size = 1")) {
            assertPrinted(pair.through(pooler.pooled()).move(1, "--check"), "is a connection pooler");
            assertEquals("origin", pooler.pooled().text("show session_replication_role"));
        }
    }

    private static void changeCopy(Pair pair, String sql) {
        pair.to.execute("begin read write; set local session_replication_role = replica; " + sql + "; commit");
    }
}
