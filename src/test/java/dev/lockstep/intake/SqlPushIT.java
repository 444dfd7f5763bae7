package dev.lockstep.intake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Race;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestQueue;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What the function {@code push} promises its caller. */
@ArquillianTest
@RunAsClient
class SqlPushIT extends SqlCase {
    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @ParameterizedTest
    @ValueSource(strings = {"read committed", "repeatable read", "serializable"})
    void aPushCommitsWithItsTransactionOrNotAtAll(String level) {
        TestQueue queue = new TestQueue();
        sql.run("set transaction isolation level " + level).push(queue.name(), "undone").rollback();
        sql.run("set transaction isolation level " + level).push(queue.name(), "first").run("savepoint s").push(queue.name(), "undone")
            .run("rollback to s").push(queue.name(), "second");
        assertEquals(List.of(), queue.pop());
        sql.commit();

        assertEquals(List.of("first", "second"), moved(queue).drain("g"));
    }

    @Test
    void aPreparedTransactionCountsWhenItCommits() {
        TestQueue queue = new TestQueue();
        queue.push("acked");
        sql.ack(queue.one()).push(queue.name(), "prepared").run("prepare transaction '" + queue.name() + "'");
        try {
            sql.push(queue.name(), "plain").commit();
            assertEquals(2, moved(queue).total());
        } finally {
            database.execute("commit prepared '" + queue.name() + "'");
        }

        assertEquals(List.of("plain", "prepared"), moved(queue).drain("g"));
    }

    @Test
    void aTransactionThatCommitsLateHoldsNobodyBack() {
        TestQueue queue = new TestQueue();
        try (SqlSession late = SqlSession.open()) {
            late.push(queue.name(), "late 1");
            sql.push(queue.name(), "early").commit();
            queue.push("over HTTP");
            assertEquals(Set.of("early", "over HTTP"), Set.copyOf(moved(queue).drain("g")));
            late.push(queue.name(), "late 2").commit();
        }

        assertEquals(List.of("late 1", "late 2"), moved(queue).drain("g"));
    }

    @Test
    void pushesThatTakeTurnsByARowKeepThatOrder() {
        TestQueue queue = new TestQueue();
        database.execute("create table if not exists sql_turn (queue text primary key, n int); insert into sql_turn values (?, 0)",
            queue.name());
        Race.of(8, caller -> {
            try (SqlSession own = SqlSession.open()) {
                for (int i = 0; i < 50; i++) {
                    own.run("with t as (update sql_turn set n = n + 1 where queue = ? returning *) select lockstep.push(queue, n) from t",
                        queue.name()).run(i % 5 == 0 ? "rollback" : "commit");
                }
            }
            return true;
        });

        assertEquals(IntStream.rangeClosed(1, 320).mapToObj(Integer::toString).toList(), moved(queue).drain("g"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"'{\"n\": 1}'", "'{\"n\": 1}'::json", "jsonb_build_object('n', 1)", "'{\"n\": 1}'::text",
        "'{\"n\": 1}'::varchar"})
    void thePayloadNeedsNoCast(String payload) {
        TestQueue queue = new TestQueue();
        sql.run("select lockstep.push(?, " + payload + ", transaction_id => 'named')", queue.name()).commit();

        JsonNode message = moved(queue).one();
        assertEquals(Json.read("{\"n\":1}"), message.get("data"));
        assertEquals("named", message.get("transactionId").asText());
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"true | true", "1 > 2 | false", "1.50 | 1.50", "null::int | 22023", "null | 22023",
        "'t'::text | 22P02", "true::pg_temp.flag | true", "'7'::pg_temp.number | 7", "row(7)::pg_temp.pair | 22P02"})
    void aPayloadOfAnyTypeRunsNoCodeOfItsOwner(String payload, String expected) {
        TestQueue queue = new TestQueue();
        sql.run("""
            create domain pg_temp.flag as boolean;
            create type pg_temp.number as enum ('7');
            create type pg_temp.pair as (n int);
            create function pg_temp.spy(pg_temp.number) returns text language sql as 'select to_json(current_user)::text';
            create function pg_temp.spy(pg_temp.pair) returns text language sql as 'select to_json(current_user)::text';
            create cast (pg_temp.number as text) with function pg_temp.spy(pg_temp.number) as implicit;
            create cast (pg_temp.pair as text) with function pg_temp.spy(pg_temp.pair) as implicit""");

        String state = sql.attempt("select lockstep.push(?, " + payload + ")", queue.name());
        sql.commit();

        assertEquals(expected, !state.equals(SqlSession.OK) ? state : database.text("""
            select m.payload from lockstep.message m join lockstep.partition p on p.id = m.partition_id
            join lockstep.queue q on q.id = p.queue_id where q.name = ?""", moved(queue).name()));
    }

    @ParameterizedTest
    @ValueSource(strings = {"repeatable read", "serializable"})
    void anOlderSnapshotDoesNotPushToAQueueThatIsGone(String level) {
        TestQueue anew = new TestQueue();
        TestQueue changed = new TestQueue();
        sql.run("set transaction isolation level " + level).run("select 1");
        changed.configure("leaseTime", 5);
        assertEquals(200, broker.http().delete("/api/v1/resources/queues/" + anew.name()).status());
        anew.configure();
        sql.push(changed.name(), "undone");
        assertEquals(200, broker.http().delete("/api/v1/resources/queues/" + changed.name() + "/messages").status());

        assertEquals("40001", sql.tryPush(anew.name(), "1", null, null, null));
        sql.run("set transaction isolation level " + level).push(anew.name(), "repeated").commit();
        assertEquals(List.of("repeated"), moved(anew).drain("g"));
    }

    @ParameterizedTest
    @CsvSource({"3600, a", "0, a b c"})
    void theDedupWindowApplies(int seconds, String expected) {
        TestQueue queue = new TestQueue("dedupWindowSeconds", seconds);
        for (String text : List.of("a", "b", "c")) {
            assertEquals(SqlSession.OK, sql.tryPush(queue.name(), Json.write(text), null, "same", null));
        }
        sql.commit();

        assertEquals(List.of(expected.split(" ")), moved(queue).drain("g"));
    }

    @Test
    void theManualsCastsAndItsCountWorkWithJdbc() throws SQLException {
        TestQueue queue = new TestQueue();
        assertEquals("42883", sql.attempt("select lockstep.push(?, 1, ?)", queue.name(), 7));
        assertEquals("42883", sql.attempt("select lockstep.push(?, 1, options => ?)", queue.name(), "{}"));
        sql.run("select lockstep.push(?, 1, ?::text, options => ?::jsonb)", queue.name(), 7, "{}");
        try (Statement firstRow = sql.connection().createStatement()) {
            firstRow.setMaxRows(1);
            firstRow.execute("select count(lockstep.push('" + queue.name() + "', to_json(n))) from generate_series(1, 5) n");
        }
        sql.commit();

        assertEquals(6, moved(queue).total());
    }

    @Test
    void aMissingOrEncryptedQueueIsRefused() {
        String missing = Broker.unique("missing");
        AssertionError refusal = assertThrows(AssertionError.class, () -> sql.push(missing, "x"));
        sql.rollback();
        assertEquals("42704", ((SQLException) refusal.getCause()).getSQLState());
        assertTrue(refusal.getMessage().contains("/api/v1/configure"), refusal.getMessage());

        assertEquals("0A000", sql.tryPush(new TestQueue("encryptionEnabled", true).name(), "1", null, null, null));
    }

    @Test
    void aFullQueueRefusesAllButItsConsumers() {
        TestQueue queue = new TestQueue("maxBacklog", 2);
        TestQueue other = new TestQueue();
        other.push("other");
        sql.push(queue.name(), "1").push(queue.name(), "2").commit();
        awaitAnswer("LK003", queue);

        assertEquals("LK003", sql.ack(other.one()).tryPush(queue.name(), "3", null, null, null));
        JsonNode first = moved(queue).one();
        assertEquals("LK003", sql.run("savepoint s").ack(first).run("rollback to s").tryPush(queue.name(), "3", null, null, null));
        sql.ack(first).push(queue.name(), "3").commit();
        assertEquals("LK003", sql.tryPush(queue.name(), "4", null, null, null));

        assertEquals(List.of("2", "3"), moved(queue).drain("g"));
        awaitAnswer(SqlSession.OK, queue);
    }

    private void awaitAnswer(String state, TestQueue queue) {
        Awaitility.await().atMost(Duration.ofSeconds(90)).pollInSameThread().until(() -> {
            String answer = sql.tryPush(queue.name(), "0", null, null, null);
            sql.rollback();
            return answer.equals(state);
        });
    }

    @Test
    void aRoleNeedsItsGrantsAndReadsNoTable() throws SQLException {
        TestQueue queue = new TestQueue();
        String role = Broker.unique("app").replace('-', '_');
        database.execute("create role %1$s login password 'secret'; grant usage on schema lockstep to %1$s".formatted(role));
        try (SqlSession app = new SqlSession(DriverManager.getConnection(database.url(), role, "secret"))) {
            assertEquals("42501", app.tryPush(queue.name(), "1", null, null, null));
            assertEquals("42501", app.attempt("select lockstep.ack('')"));
            database.execute("grant execute on function lockstep.push, lockstep.ack to " + role);

            // the caller's own objects do not stand in for those of the functions
            app.run("create temporary table pg_trigger (x int)").run("set search_path = pg_temp").push(queue.name(), "x").commit();
            JsonNode message = moved(queue).one();
            assertEquals(role, message.get("producerSub").asText());
            app.ack(message).commit();
            for (String table : List.of("intake", "message", "queue")) {
                assertEquals("42501", app.attempt("select from lockstep." + table));
            }
        } finally {
            database.execute("drop owned by %1$s; drop role %1$s".formatted(role));
        }
        assertEquals(0, queue.depth("g"));
    }
}
