package dev.lockstep.platform.database;

import static dev.lockstep.platform.database.MovingServers.WRITE;
import static dev.lockstep.platform.database.MovingServers.assertPrinted;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.platform.database.MovingServers.Pair;
import dev.lockstep.testing.SqlSession;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

/** Part of {@link MoveIT}: a copy that has passed the check arrives. */
@NullMarked
interface MoveCopyCases {
    MovingServers servers();

    @Test
    default void movesTablesThatTheirOwnerMayNotWrite() {
        servers().createRole("keeper");
        List<String> restrictions = List.of("alter table ledger enable row level security, force row level security",
            "revoke update on ledger from keeper");
        for (String restriction : restrictions) {
            Pair pair = servers().small("restricted" + restrictions.indexOf(restriction));
            pair.from.execute("create table ledger (id int primary key); insert into ledger values (1); alter table ledger owner to keeper;"
                + restriction);
            pair.moveWith(0, "All tables are copied", () -> pair.from.execute("update ledger set id = 2"));
            assertEquals(List.of("2"), pair.to.texts("select id from ledger"));
        }
    }

    @Test
    default void rejectsOnlyTheTruncatesThatCannotBeReplicated() {
        Pair pair = servers().small("truncated");
        pair.from.execute("""
            create table customer (id int primary key);
            create table sale (id int primary key references customer) partition by range (id);
            create table sales partition of sale default; create table refund (id int primary key references sale);
            insert into customer values (1); insert into sale values (1); insert into refund values (1)""");
        try (SqlSession old = SqlSession.open(pair.from)) {
            List<String> states = new ArrayList<>();
            String output = pair.moveWith(0, "Copying the rows", () -> {
                states.add(old.attempt("truncate sale, refund"));
                old.rollback();
            }, "--copy");
            states.add(old.attempt("truncate customer cascade"));
            assertEquals(List.of("55000", "55000"), states);
            assertPrinted(output, "warning .*truncate is rejected.*: public.customer\n");
            old.run("truncate sale, refund").commit();
        }
        pair.move(0);
        assertEquals(List.of("1"), pair.to.texts("table customer union all table sale union all table refund"));
        pair.to.execute("truncate customer cascade");
    }

    @Test
    default void givesWayToABusyTableAndRemovesItsGuardsWhenCancelled() {
        Pair pair = servers().small("busy");
        pair.from.execute("""
            create table customer (id int primary key); create table sale (id int primary key references customer references "Order's")""");
        String guards = "select count(*) from pg_trigger where not tgisinternal";
        try (SqlSession open = SqlSession.open(pair.from).run("insert into customer values (1)")) {
            assertPrinted(pair.moveWith(0, "Waiting for the open", open::commit, "--copy"), "warning +public.customer is too busy");
        }
        assertEquals(1, pair.from.number(guards));
        pair.move(0, "--cancel");
        assertEquals(0, pair.from.number(guards));
    }

    @Test
    default void saysHowToFixAFailingReplication() throws SQLException {
        Pair pair = servers().small("failing");
        pair.from.execute("create table local (port int primary key constraint here check (port = current_setting('port')::int));"
            + " insert into local values (" + pair.from.port() + ")");
        String output = pair.move(1);
        assertPrinted(output, "keeps failing.*session: ");
        try (Connection connection = pair.to.open(); Statement statement = connection.createStatement()) {
            for (String advised : output.replaceFirst("(?s).*session: ", "").split(";", -1)) {
                statement.execute(advised);
            }
            statement.execute("alter table local drop constraint here");
        }
        pair.move(0);
        assertEquals(pair.from.port(), pair.to.number("table local"));
    }

    @Test
    default void reportsThatItsSlotWasDropped() {
        Pair pair = servers().small("slotless");
        String lost = "replication slot lockstep_move_\\d+.*ignore_slots.*--cancel";

        assertPrinted(pair.moveWith(1, "Copying the rows", () -> dropInactiveSlots(pair)), lost);
        assertPrinted(pair.move(1, "--check"), lost);
        pair.move(0, "--cancel");
    }

    /** That slot is inactive for as long as the rows of its table are copied. */
    @Test
    default void reportsThatTheSlotOfATableWasDropped() {
        Pair pair = servers().small("syncless");
        pair.from.execute("create table slow (id int primary key check (pg_advisory_xact_lock_shared(7)::text = ''));"
            + " insert into slow values (1)");
        String copying = "select count(*) from pg_locks where locktype = 'advisory' and not granted";
        String others = "select count(*) from pg_subscription_rel where srsubstate <> 'r' and srrelid <> 'slow'::regclass";

        String output = pair.moveWith(1, "Copying the rows", () -> {
            SqlSession gate = SqlSession.open(pair.to).run("select pg_advisory_xact_lock(7)");
            new Thread(() -> {
                try (gate) {
                    await().until(() -> pair.to.number(copying) == 1 && pair.to.number(others) == 0);
                    dropInactiveSlots(pair);
                }
            }).start();
        });

        assertPrinted(output, "replication slot .*public.slow.*ignore_slots.*--cancel");
        pair.move(0, "--cancel");
    }

    /** As Patroni does with slots that it does not know. */
    private static void dropInactiveSlots(Pair pair) {
        pair.from.execute(
            "select pg_drop_replication_slot(slot_name) from pg_replication_slots where database = current_database() and not active");
    }

    @Test
    default void doesNotStartAtThePositionOfAnEarlierFailedCopy() {
        Pair pair = servers().small("inherited");
        pair.from.execute(WRITE);
        // what PostgreSQL does when the copy of a table fails
        pair.to.execute(
            "begin; select pg_replication_origin_create('failed'); select pg_replication_origin_advance('failed', 'FF/0'); rollback");
        pair.move(0, line -> {
            if (line.contains("tables are")) {
                assertEquals(0, pair.to.number("select count(*) from pg_replication_origin_status where remote_lsn = 'FF/0'"));
            }
        });
        assertEquals(1, pair.to.number("select count(*) from \"Order's\""));
    }

    @Test
    default void takesANewLoginWhenTheStoredOneNoLongerWorks() {
        Pair pair = servers().small("rotated");
        pair.from.execute("create role former superuser login");
        pair.move(0, "--copy", "--old-from-new=user=former");
        pair.from.execute("alter role former nologin");
        pair.from.execute("select pg_terminate_backend(pid, 60000) from pg_stat_activity where usename = 'former'");
        pair.from.execute(WRITE);
        assertPrinted(pair.move(1, "--check", "--old-from-new=user=former"), "STOP .*cannot replicate.*former");
        pair.move(0);
        assertEquals(1, pair.to.number("select count(*) from \"Order's\""));
    }
}
