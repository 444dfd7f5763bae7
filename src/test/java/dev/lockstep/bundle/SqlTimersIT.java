package dev.lockstep.bundle;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.step.Timer;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The functions {@code set_timer} and {@code cancel_timer}. */
@ArquillianTest
@RunAsClient
class SqlTimersIT {
    private static final String SET = "select lockstep.set_timer(?, ?, ?, ?::text, ?, ?, ?::jsonb)";

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final SqlSession sql = SqlSession.open();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @AfterEach
    void close() {
        sql.close();
    }

    /** The fields that differ from those of a plain timer. Q stands for its queue, whose name has 14 bytes. */
    private record Case(boolean isAccepted, String fields) {
    }

    private static String after(String more) {
        return "{'after':{'bundle':'b','queues':['q']" + more + "}}";
    }

    private static String queues(int count) {
        return after(",'queues':" + Json.write(Collections.nCopies(count, "q")));
    }

    static Stream<Case> cases() {
        return Stream.concat(Stream.of("{}", "{'timerKey':'" + "k".repeat(2048) + "'}", "{'partition':'" + "p".repeat(397) + "'}",
                "{'txn':'" + "t".repeat(65_535) + "'}", "{'headers':{'a':'ü'}}", "{'headers':{}}", "{'after':null}",
                "{'delayMs':9000000000000000000}", after(""), queues(16), after(",'bundle':'Az09._:-" + "n".repeat(120) + "'"),
                after(",'consumerGroup':'" + "g".repeat(410) + "','waitForReplay':true"), after(",'consumerGroup':null"),
                "{'headers':{'lockstep-outcome':'own'}}", "{'headers':{'lockstep-bundle':'b'}," + after("").substring(1))
            .map(fields -> new Case(true, fields)),
            Stream.of("{'timerKey':''}", "{'timerKey':'" + "k".repeat(2049) + "'}", "{'partition':''}", "{'txn':''}", "{'delayMs':null}",
                "{'partition':'" + "p".repeat(398) + "'}", "{'txn':'" + "t".repeat(65_536) + "'}", "{'headers':{'A':''}}",
                "{'after':'b'}", "{'after':{'bundle':'b'}}", "{'after':{'queues':['q']}}", queues(0), queues(17), after(",'queues':'q'"),
                after(",'queues':['']"), after(",'queues':[1]"), after(",'bundle':''"), after(",'bundle':'a b'"), after(",'bundle':7"),
                after(",'bundle':'b\\n'"), after(",'bundle':'" + "n".repeat(129) + "'"), after(",'consumerGroup':1"),
                after(",'consumerGroup':'" + "g".repeat(411) + "'"), after(",'waitForReplay':'yes'"), after(",'group':'g'"),
                "{'headers':{'lockstep-dead':'0'}," + after("").substring(1),
                "{'headers':{'lockstep-outcome':''}," + after("").substring(1),
                "{'headers':{'lockstep-bundle':'b'}," + after(",'queues':['Q']").substring(1))
            .map(fields -> new Case(false, fields)));
    }

    private static ObjectNode timer(Case one, TestQueue queue) {
        ObjectNode plain = (ObjectNode) Json.read("{\"op\":\"schedule\",\"timerKey\":\"k\",\"delayMs\":3600000,\"txn\":\"t\"}");
        return plain.put("queue", queue.name()).put("payload", "MQ==")
            .setAll((ObjectNode) Json.read(one.fields().replace("'Q'", "'" + queue.name() + "'").replace('\'', '"')));
    }

    @ParameterizedTest(name = "{index}")
    @MethodSource("cases")
    void itAcceptsAndWritesWhatAStepDoes(Case one) {
        TestQueue overHttp = new TestQueue();
        TestQueue inSql = new TestQueue();
        // keeps the bundle open
        broker.push(List.of(Map.of("queue", "q", "payload", 1, "headers", Map.of("lockstep-bundle",
            timer(one, inSql).at("/after/bundle").asText("b")))));
        ObjectNode timer = timer(one, inSql);

        int status = broker.http().post("/api/v1/transaction", Map.of("timers", List.of(timer(one, overHttp)))).status();
        String state = sql.attempt(SET.replace("?, ?::text", "?::bigint, ?::text"), inSql.name(), timer.get("timerKey").asText(),
            timer.get("delayMs").numberValue(), "1", timer.path("partition").textValue(), timer.get("txn").asText(),
            timer.deepCopy().retain("headers", "after").toString());
        sql.commit();

        assertEquals(one.isAccepted(), status == 200);
        assertEquals(one.isAccepted() ? SqlSession.OK : "22023", state);
        assertEquals(shown(overHttp, timer), shown(inSql, timer));
        database.execute("delete from lockstep.timer where queue_name in (?, ?)", overHttp.name(), inSql.name());
    }

    private JsonNode shown(TestQueue queue, ObjectNode timer) {
        String key = timer.get("timerKey").asText();
        ObjectNode shown = (ObjectNode) broker.http().get("/api/v1/timers/" + queue.name() + "/" + (key.isEmpty() ? "k" : key)).json();
        return shown.put("year", shown.path("deliverAt").asText().startsWith("9999"))
            .without(List.of("queue", "deliverAt", "messageId", "producerSub", "createdAt", "updatedAt"));
    }

    @Test
    void eitherSideReplacesAndCancelsTheTimersOfTheOther() {
        TestBundle x = new TestBundle().push(1).set();
        String queue = x.out().name();
        sql.run("select lockstep.set_timer(?, 'k', 0, '\"undone\"')", queue).rollback();
        assertTrue(x.shown().has("after"));
        sql.run("select lockstep.set_timer(?, 'k', 60000, '\"replaced\"')", queue).commit();
        assertFalse(x.shown().has("after"));
        x.set(Timer.cancel(queue, "k"));
        assertEquals("f", database.text("select lockstep.cancel_timer(?, 'k')", queue));

        x.set(Timer.schedule(queue, "k", Duration.ofHours(1), "t", 1));
        assertEquals("t", database.text("select lockstep.cancel_timer(?, 'k')", queue));
        assertFalse(x.shown().get("found").asBoolean());
        assertEquals("22023", sql.attempt("select lockstep.cancel_timer(?, null)", queue));
    }

    @Test
    void eachCallHasItsOwnMessageWithItsTrace() {
        TestBundle x = new TestBundle();
        String parent = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
        for (int n = 0; n < 2; n++) {
            sql.run(SET, x.out().name(), "k", -5, "{\"n\": " + n + "}", null, null, Json.write(Map.of("traceparent", parent))).commit();
            JsonNode message = x.message();
            assertEquals(n + " " + parent + " postgres",
                message.at("/data/n") + " " + message.get("traceparent").asText() + " " + message.get("producerSub").asText());
        }
    }

    @Test
    void aBundleIsPushedAndAwaitedInOneTransaction() {
        TestBundle x = new TestBundle("ordered", false);
        sql.run("select count(lockstep.push(?, n, options => ?::jsonb)) from generate_series(1, 2) n", x.jobs().name(),
            Json.write(Map.of("headers", x.header())));
        sql.run(SET, x.out().name(), "k", 3_600_000, "1", null, null, "{\"headers\":{\"a\":\"b\"},\"after\":" + x.bundle().json() + "}");
        sql.commit();

        assertEquals("done 0", x.settle("completed").stillWaits().settle("completed").outcome());
    }

    /** A node that is not told searches only the last seconds. */
    @Test
    void aTransactionThatCommitsLateHoldsNoTimerBackAndTellsANode() {
        TestBundle late = new TestBundle();
        TestBundle locked = new TestBundle();
        TestBundle other = new TestBundle();
        locked.set(Timer.schedule(locked.out().name(), "k", Duration.ofMillis(1500), "t", 1));
        sql.run("select lockstep.set_timer(?, 'k', 0, 1), lockstep.set_timer(?, 'k', 0, 2)", late.out().name(), locked.out().name())
            .run("select 1 / (count(*) = 1)::int from lockstep.intake where writer = pg_current_xact_id()");

        other.set(Timer.schedule(other.out().name(), "k", Duration.ofMillis(1600), "t", 3)).message();
        sql.commit();

        assertEquals(1, late.message().get("data").asInt());
        await().until(() -> locked.out().drain("g").contains("2"));
    }

    @Test
    void itIsRefusedWhereAPushOrAStepIs() {
        String queue = new TestQueue("maxBacklog", 1).name();
        String waiting = "{\"after\":{\"bundle\":\"b\",\"queues\":[\"q\"]}}";
        assertEquals("42704", sql.attempt(SET, Broker.unique("missing"), "k", 0, "1", null, null, null));
        assertEquals("0A000", sql.attempt(SET, new TestQueue("encryptionEnabled", true).name(), "k", 0, "1", null, null, null));
        assertEquals("22P02", sql.attempt(SET, queue, "k", 0, "{", null, null, null));
        assertEquals("22023", sql.attempt(SET, queue, "k", 0, "1", null, null, "{\"priority\":1}"));
        assertEquals("22023", sql.attempt(SET, queue, "k", 0, "1", null, null, "[]"));
        assertEquals("22023", sql.attempt(SET, queue, "k", 0, "1", waiting, null, null));
        assertEquals("55000", switched("timers_schedule", false).attempt(SET, queue, "k", 0, "1", null, null, null));
        assertEquals("55000", switched("format_4_nodes", true).attempt(SET, queue, "k", 0, "1", null, null, waiting));
        assertEquals("55000", sql.run("drop index lockstep.timer_bundle").attempt(SET, queue, "k", 0, "1", null, null, waiting));

        switched("format_4_nodes", true)
            .run("insert into lockstep.intake_refusal select id, 'full' from lockstep.queue where name = ?", queue);
        assertEquals(SqlSession.OK, sql.attempt(SET, queue, "k", 0, "1", null, null, null));
        assertEquals("LK003", sql.run("insert into lockstep.intake_refusal values (0, 'full')")
            .attempt(SET, queue, "k", 0, "1", null, null, null));
    }

    private SqlSession switched(String name, boolean isOn) {
        return sql.run("delete from lockstep.system_switch where name = ?", name)
            .run("insert into lockstep.system_switch (name, is_on) values (?, ?)", name, isOn);
    }

    @Test
    void eachFunctionNeedsItsGrantAndRunsNoCodeOfTheCaller() throws SQLException {
        TestBundle x = new TestBundle();
        String role = Broker.unique("app").replace('-', '_');
        database.execute(("create role %1$s login password 'secret'; grant usage on schema lockstep to %1$s;"
            + " grant execute on function lockstep.push, lockstep.ack to %1$s").formatted(role));
        try (SqlSession app = new SqlSession(DriverManager.getConnection(database.url(), role, "secret"))) {
            assertEquals("42501", app.attempt("select lockstep.set_timer('q', 'k', 0, 1)"));
            database.execute("grant execute on function lockstep.set_timer to " + role);
            assertEquals("42501", app.attempt("select lockstep.cancel_timer('q', 'k')"));
            app.run("""
                create type pg_temp.number as enum ('7');
                create function pg_temp.spy(pg_temp.number) returns text language sql as 'select to_json(current_user)::text';
                create cast (pg_temp.number as text) with function pg_temp.spy(pg_temp.number) as implicit""");
            app.run("select lockstep.set_timer(?, 'k', 0, '7'::pg_temp.number)", x.out().name()).commit();
            assertEquals("7", x.message().get("data").toString());
        } finally {
            database.execute("drop owned by %1$s cascade; drop role %1$s".formatted(role));
        }
    }
}
