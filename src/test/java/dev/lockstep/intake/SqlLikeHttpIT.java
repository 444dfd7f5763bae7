package dev.lockstep.intake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Http;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestQueue;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The function {@code push} accepts and writes what a push over HTTP does. */
@ArquillianTest
@RunAsClient
class SqlLikeHttpIT extends SqlCase {
    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    /** Each part is as SQL takes it, or null. */
    private record Case(boolean isAccepted, String payload, String partition, String transactionId, String options) {
        @Override
        public String toString() {
            return Stream.of(payload, partition, transactionId, options).map(String::valueOf)
                .map(text -> text.length() > 60 ? text.substring(0, 40) + "… of " + text.length() : text).toList().toString();
        }
    }

    private static Stream<Case> payloads(boolean areAccepted, String... all) {
        return Stream.of(all).map(payload -> new Case(areAccepted, payload, null, null, null));
    }

    private static Stream<Case> options(boolean areAccepted, String... all) {
        return Stream.of(all).map(options -> new Case(areAccepted, "1", null, null, options.replace('\'', '"')));
    }

    private static String headers(int count) {
        return IntStream.range(0, count).mapToObj(i -> "'h" + i + "':''").collect(Collectors.joining(",", "{'headers':{", "}}"));
    }

    /** The name of a test's queue has 14 bytes. */
    static Stream<Case> cases() {
        return Stream.of(
            payloads(true, "null", " { \"b\" : 1.10, \"a\" : 1e400, \"b\" : [ ] } ", "\"ü\\u0000\\ud83d\\ude00\"", "\"\\\\ud800\"",
                "[".repeat(997) + "]".repeat(997), "\"\\\"" + "[".repeat(3000) + "\"", "[" + "{},".repeat(2000) + "1]",
                "[" + "1,".repeat(100_000) + "1]"),
            payloads(false, null, "", "{", "1 2", "'a'", "NaN", "\"\\ud800\"", "\"\\uDC00\\ud800\"", "\"\\\\\\ud800\"",
                "[".repeat(998) + "]".repeat(998), "[".repeat(100_000) + "]".repeat(100_000)),
            Stream.of(new Case(true, "1", "", "", null), new Case(true, "1", "it's \"ü\"/\\", "\n'\"", null),
                new Case(true, "1", "ü".repeat(198) + "x", null, null), new Case(false, "1", "ü".repeat(199), null, null),
                new Case(true, "1", null, "x".repeat(65_535), null), new Case(false, "1", null, "x".repeat(65_534) + "ü", null)),
            options(true, "{}", "{'priority':0,'ttlMs':9007199254740,'delayMs':0}", "{'priority':9,'ttlMs':60000}", "{'delayMs':60000}",
                "{'delayMs':1577923200000}", "{'priority':1.0,'ttlMs':6e4}",
                "{'priority':null,'headers':null}", "{'headers':{}}", "{'headers':{'b':'ü<','a.1_-':''}}",
                headers(64), "{'headers':{'a':'" + "x".repeat(8186) + "'}}", "{'headers':{'" + "n".repeat(64) + "':''}}"),
            options(false, "{'priority':10}", "{'priority':-1}", "{'priority':'1'}", "{'priority':1.5}", "{'ttlMs':0}",
                "{'ttlMs':9007199254741}", "{'delayMs':-1}", "{'delayMs':1577923200001}", "{'delayMs':true}", "{'headers':[]}",
                "{'headers':{'A':''}}", "{'headers':{'':''}}", "{'headers':{'a\\n':''}}", "{'headers':{'queen-a':''}}",
                "{'headers':{'a':1}}", "{'headers':{'a':null}}", headers(65), "{'headers':{'a':'" + "x".repeat(8187) + "'}}",
                "{'headers':{'" + "n".repeat(65) + "':''}}")).flatMap(Function.identity());
    }

    @ParameterizedTest
    @MethodSource("cases")
    void bothWaysAgree(Case one) {
        TestQueue overHttp = new TestQueue();
        TestQueue inSql = new TestQueue();
        String item = Stream.of("\"queue\":" + Json.write(overHttp.name()), "\"partition\":" + Json.write(one.partition()),
                "\"transactionId\":" + Json.write(one.transactionId()), one.payload() == null ? "" : "\"payload\":" + one.payload(),
                one.options() == null ? "" : one.options().substring(1, one.options().length() - 1))
            .filter(field -> !field.isEmpty()).collect(Collectors.joining(","));

        Http.Response response = broker.http().post("/api/v1/push", "{\"items\":[{" + item + "}]}");
        String state = sql.tryPush(inSql.name(), one.payload(), one.partition(), one.transactionId(), one.options());
        sql.commit();

        assertEquals(one.isAccepted(), response.status() == 201, response.text());
        assertTrue(one.isAccepted() ? state.equals(SqlSession.OK) : Set.of("22023", "22P02").contains(state), state);
        assertEquals(one.isAccepted() ? 1 : 0, stored(moved(inSql)).size());
        assertEquals(stored(overHttp), stored(inSql));
    }

    private List<String> stored(TestQueue queue) {
        return database.texts("""
            select row(p.name, m.payload, nullif(m.transaction_id, m.message_id::text), m.headers, m.priority,
                round(extract(epoch from m.expires_at - m.at) / 60), round(extract(epoch from m.due_at - m.at) / 60))::text
            from lockstep.queue q join lockstep.partition p on p.queue_id = q.id
            cross join lateral (
                select payload, transaction_id, message_id, headers, priority, expires_at, null::timestamptz as due_at, created_at as at
                from lockstep.message where partition_id = p.id
                union all
                select payload, transaction_id, message_id, headers, priority, expires_at, due_at, pushed_at
                from lockstep.delayed_message where partition_id = p.id) m
            where q.name = ?""", queue.name());
    }

    @ParameterizedTest
    @ValueSource(strings = {"{\"delay\": 5}", "{\"queue\": \"other\"}", "{\"unknown\": null}", "[]", "1", "{\"traceparent\": 1}"})
    void unknownOptionsAreRefused(String options) {
        assertEquals("22023", sql.tryPush(new TestQueue().name(), "1", null, null, options));
    }

    @Test
    void optionsHaveNoRoomForBallast() {
        String queue = new TestQueue().name();
        assertEquals(List.of(SqlSession.OK, "22023", SqlSession.OK, "22023"), Stream.of(
                Json.write(Map.of("traceparent", "x".repeat(512))), Json.write(Map.of("traceparent", "x".repeat(513))),
                "{\"priority\": 1." + "0".repeat(30) + "}", "{\"priority\": 1." + "0".repeat(31) + "}")
            .map(options -> sql.tryPush(queue, "1", null, null, options)).toList());
    }

    @Test
    void aPayloadHasAtMostAMebibyte() {
        TestQueue queue = new TestQueue();
        String largest = "x".repeat(1024 * 1024 - 2);
        assertEquals("22023", sql.tryPush(queue.name(), Json.write(largest + "x"), null, null, null));
        // more than one transaction of the mover takes
        IntStream.range(0, 9).forEach(any -> sql.push(queue.name(), largest));
        sql.commit();

        assertEquals(Collections.nCopies(9, largest), moved(queue).drain("g"));
    }

    @Test
    void aTraceIsContinuedAndAMalformedOneIgnored() {
        TestQueue queue = new TestQueue();
        String parent = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01";
        sql.tryPush(queue.name(), "1", null, null, Json.write(Map.of("traceparent", parent)));
        sql.tryPush(queue.name(), "2", null, null, Json.write(Map.of("traceparent", "00-nonsense")));
        sql.commit();

        assertEquals(List.of(parent, ""), moved(queue).pop("batch", 2).stream().map(one -> one.path("traceparent").asText()).toList());
    }
}
