package dev.lockstep.pop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.internal.Delays;
import dev.lockstep.message.MessageHeaders;
import dev.lockstep.step.Ack;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.worker.BesideArchive;
import dev.lockstep.worker.beside.BesideHandlers;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Headers, delays, expiry, bounds and filters over HTTP, together with the other features. */
@ArquillianTest
@RunAsClient
class MessageFieldsIT {
    private static final Map<String, String> HEADERS = Map.of("kind", "größe \"7\"\0");

    private final Broker broker = Broker.ofTestServer();
    private final Http http = broker.http();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String queue = Broker.unique("fields");

    @Deployment(name = "lockstep", order = 1, testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Deployment(name = "north", order = 2, testable = false)
    static WebArchive north() {
        return BesideArchive.named("north.war").addClasses(BesideHandlers.class, NorthHandler.class);
    }

    private void configure(Map<String, Object> options) {
        assertEquals(200, http.post("/api/v1/configure", Map.of("queue", queue, "options", options)).status());
    }

    private Map<String, Object> item(int payload, Map<String, Object> fields) {
        Map<String, Object> item = Broker.item(queue, null, "m" + payload, payload);
        item.putAll(fields);
        return item;
    }

    private JsonNode push(int first, int end, Map<String, Object> fields) {
        Http.Response response = broker.push(IntStream.range(first, end).mapToObj(n -> item(n, fields)).toList());
        assertEquals(201, response.status(), response.text());
        return response.json().get(0);
    }

    private static String where(String filter) {
        return "&where=" + URLEncoder.encode(filter, StandardCharsets.UTF_8);
    }

    private Http.Response call(String more) {
        return broker.pop(queue, "consumerGroup=g&subscriptionMode=all&" + more);
    }

    private List<JsonNode> pop(String more) {
        return Broker.messages(call(more));
    }

    private static List<Integer> data(List<JsonNode> messages) {
        return messages.stream().map(message -> message.get("data").asInt()).toList();
    }

    private long depth(String field) {
        return http.get("/api/v1/resources/queues/" + queue + "/depth?group=g").json().get(field).asLong();
    }

    private JsonNode deadLetters() {
        return http.get("/api/v1/dlq?queue=" + queue).json();
    }

    private static void assertHeaders(JsonNode message) {
        assertEquals(Json.write(HEADERS), message.path("headers").toString(), message.toString());
    }

    private void awaitExpiry() {
        Awaitility.await().until(() -> database.number("select count(*) from lockstep.message"
            + " where expires_at between clock_timestamp() and clock_timestamp() + interval '1 second'") == 0);
    }

    @Test
    void aDelayedMessageIsDeduplicatedAtItsPushAndTakesItsPlaceLater() {
        JsonNode first = push(0, 1, Map.of("delayMs", Delays.PLAUSIBLE.toMillis()));
        assertFalse(first.has("offset"));
        assertEquals(first.get("message_id"), push(0, 1, Map.of()).get("message_id"));
        assertEquals("duplicate", broker.commit(new StepRequest().push(queue, null, "m0", 0)).json().path("reason").asText());
        broker.push(List.of(item(1, Map.of("delayMs", 200)), item(2, Map.of("delayMs", 200)), item(3, Map.of())));
        Awaitility.await().until(() -> depth("delayed") == 1);
        assertEquals(List.of(3, 1, 2), data(pop("")));
        assertEquals("duplicate", push(3, 4, Map.of("delayMs", 1)).get("status").asText());
        http.delete("/api/v1/resources/queues/" + queue);
        assertEquals(0, database.number("select count(*) from lockstep.delayed_message where message_id::text = ?",
            first.get("message_id").asText()));
    }

    @Test
    void fieldsOutliveTheBufferADelayADeadLetterAndItsReplay() {
        http.post("/api/v1/system/maintenance", Map.of("enabled", true));
        try {
            assertEquals("buffered", push(0, 1, Map.of("headers", HEADERS, "priority", 7, "delayMs", 300, "ttlMs", 3_600_000))
                .get("status").asText());
        } finally {
            http.post("/api/v1/system/maintenance", Map.of("enabled", false));
        }
        JsonNode message = pop("wait=true").get(0);
        assertHeaders(message);
        assertTrue(http.get("/api/v1/messages?queue=" + queue).json().at("/messages/0").has("expiresAt"));
        broker.ack(message, "dlq");
        assertHeaders(deadLetters().at("/messages/0"));
        http.post("/api/v1/dlq/" + deadLetters().at("/messages/0/id").asText() + "/replay", Map.of());
        JsonNode replayed = http.get("/api/v1/messages?queue=" + queue).json().at("/messages/0");
        assertHeaders(replayed);
        assertEquals(7, replayed.path("priority").asInt());
        assertFalse(replayed.has("expiresAt"));
        assertHeaders(http.post("/api/v1/fetch", Map.of("entries", List.of(Map.of("queue", queue, "offset", 1)))).json()
            .at("/entries/0/records/0"));
    }

    @Test
    void theCycleOfAStreamPushesHeadersOrNothing() {
        push(0, 1, Map.of());
        JsonNode partition = pop("autoAck=true").get(0).get("partitionId");
        JsonNode query = http.post("/streams/v1/queries", Map.of("name", queue, "source_queue", queue, "config_hash", "1")).json();
        assertEquals(List.of(400, 200), Stream.of(Map.of("Kind", "x"), HEADERS).map(headers -> http.post("/streams/v1/cycle",
            Map.of("query_id", query.get("query_id"), "partition_id", partition, "push_items",
                List.of(Map.of("queue", queue, "payload", 1), Map.of("queue", queue, "payload", 2, "headers", headers)))).status())
            .toList());
        List<JsonNode> pushed = pop("");
        assertEquals(List.of(1, 2), data(pushed));
        assertFalse(pushed.get(0).has("headers"));
        assertHeaders(pushed.get(1));
    }

    @Test
    void theSearchFindsAMessageByAHeader() {
        push(0, 1, Map.of("headers", Map.of("kind", "other")));
        push(1, 2, Map.of("headers", HEADERS));
        JsonNode found = http.get("/api/v1/messages/search?text=gr%C3%B6%C3%9Fe&queue=" + queue).json().get("messages");
        assertEquals(1, found.size());
        assertHeaders(found.get(0));
    }

    @Test
    void theArchiveKeepsHeaders() {
        Map<String, String> headers = Map.of("region", "north", "to", queue, "archive", HEADERS.get("kind"));
        push(0, 1, Map.of("queue", "regions", "partition", queue, "headers", headers));
        List<String> kept = Awaitility.await().until(
            () -> database.texts("select headers from lockstep.message_archive where strpos(headers, '" + queue + "') > 0"),
            rows -> !rows.isEmpty());
        assertEquals(headers, MessageHeaders.ofText(kept.get(0)));
    }

    @Test
    void aFilterOnAWorkQueueKeepsPrioritiesAndExpiry() {
        configure(Map.of("ordered", false));
        push(0, 40, Map.of("ttlMs", 1));
        push(40, 120, Map.of());
        awaitExpiry();
        assertEquals(List.of(50), data(pop("batch=1&autoAck=true" + where("data in (3, 30, 50, 90, 125, 140)"))));
        assertEquals(2, deadLetters().get("total").asInt());
        push(120, 130, Map.of("priority", 9));
        push(130, 150, Map.of());
        assertEquals(List.of(125, 90), data(pop("batch=2&autoAck=true")));
        assertEquals(1, depth("pending"));
        assertEquals(List.of(140), data(pop("")));
    }

    @Test
    void aFilterMissesNoMessageAtTheEndOfAFullPage() {
        broker.push(IntStream.range(0, 8).mapToObj(n -> item(n, Map.of("payload", List.of(n, "x".repeat(800_000))))).toList());
        assertEquals(List.of(2, 3, 7), pop(where("data.0 in (2, 3, 7)")).stream().map(one -> one.at("/data/0").asInt()).toList());
    }

    @Test
    void timersAndSchedulesGiveTheirHeaders() {
        http.post("/api/v1/timers", List.of(Map.of("op", "schedule", "queue", queue, "timerKey", "k", "delayMs", 0, "txn", "t",
            "payload", "MQ==", "headers", HEADERS)));
        assertHeaders(pop("wait=true&autoAck=true").get(0));
        String schedule = "/api/v1/schedules/" + queue;
        assertHeaders(http.put(schedule, Map.of("everySeconds", 60, "paused", true, "queue", queue, "payload", 1, "headers", HEADERS))
            .json());
        http.post(schedule + "/run", null);
        http.delete(schedule);
        assertHeaders(pop("").get(0));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void expiredMessagesAreNeverDelivered(boolean keepsDeadLetters) {
        configure(Map.of("deadLetterQueue", keepsDeadLetters));
        push(0, 1500, Map.of("ttlMs", 1));
        push(2000, 2002, Map.of("ttlMs", Ack.MAX_DELAY.toMillis()));
        push(2002, 2003, Map.of("ttlMs", 1));
        push(2003, 2004, Map.of());
        awaitExpiry();
        assertEquals(List.of(2000, 2001), data(pop("autoAck=true")));
        assertEquals(List.of(2003), data(pop("")));
        assertEquals(keepsDeadLetters ? 1501 : 0, deadLetters().get("total").asInt());
    }

    @Test
    void aFullQueueRefusesWholeCallsButNotItsOwnConsumers() {
        push(0, 3, Map.of());
        configure(Map.of("maxBacklog", 3));
        Http.Response refused = broker.push(List.of(Broker.item(queue + "-other", null, null, 1), item(3, Map.of())));
        assertEquals("429 queue_full 1",
            refused.status() + " " + refused.json().get("code").asText() + " " + refused.header("Retry-After"));
        assertEquals(List.of(), broker.drain(queue + "-other"));
        assertEquals(429, broker.push(queue, null, null, 3).status());
        assertEquals(429, broker.commit(new StepRequest().push(queue, null, "s", 3)).status());
        assertTrue(broker.commit(new StepRequest().ack(pop("batch=1").get(0)).push(queue, null, "s", 3)).json().get("success").asBoolean());
        pop("batch=1&autoAck=true");
        Awaitility.await().until(() -> broker.push(queue, null, null, 4).status() == 201);
        assertEquals(List.of(2, 3, 4), data(pop("")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFilteredGroupSeesNothingButItsMatches(boolean ordered) {
        configure(Map.of("ordered", ordered));
        push(0, 9, Map.of());
        push(9, 12, Map.of("priority", 1));
        List<JsonNode> batch = pop("batch=3" + where("data in (1, 4, 6, 7, 10)"));
        assertEquals(List.of(1, 4, 6), data(batch));
        assertEquals(List.of(5L, 3L), List.of(depth("pending"), depth("processing")));
        broker.ack(batch.get(0), "completed");
        assertEquals(List.of(4L, 2L), List.of(depth("pending"), depth("processing")));
        http.post("/api/v1/ack/batch", Map.of("consumerGroup", "g", "acknowledgments", batch.stream().skip(1).map(one -> Map.of(
            "transactionId", one.get("transactionId"), "partitionId", one.get("partitionId"), "leaseId", one.get("leaseId"),
            "status", "dlq")).toList()));
        assertEquals(2, deadLetters().get("total").asInt());
        batch = pop("");
        assertEquals(List.of(7, 10), data(batch));
        broker.ack(batch.get(0), "completed");
        broker.ack(batch.get(1), "failed");
        JsonNode again = pop("").get(0);
        assertEquals(2, again.get("deliveryAttempt").asInt());
        broker.ack(again, "completed");
        assertEquals(0, depth("pending"));
        assertEquals(List.of(), pop(""));
        assertTrue(call("").json().get("filtered").asBoolean());
        assertEquals(12, broker.drain(queue).size());
    }

    @Test
    void noRunOfOtherMessagesHidesAMatch() {
        push(0, 20_000, Map.of());
        String last = "?subscriptionMode=all&batch=1" + where("data >= 19999") + "&consumerGroup=";
        assertEquals(List.of(19_999), data(Broker.messages(http.get("/api/v1/pop/queue/" + queue + last + "any"))));
        assertEquals(List.of(19_999), data(Broker.messages(http.get("/api/v1/pop/queue/" + queue + "/partition/Default" + last + "one"))));
        assertEquals(List.of(19_000), data(pop("conflation=true" + where("data in (5, 7, 19000)"))));
        configure(Map.of("ordered", false));
        assertEquals(List.of(19_999), data(Broker.messages(http.get("/api/v1/pop/queue/" + queue + last + "shared"))));
    }

    @Test
    void aChangedFilterJudgesLaterMessagesOnlyAlsoAfterASeek() {
        Http.Response missing = call("wait=true" + where("data exists"));
        assertEquals("400 queue_not_found", missing.status() + " " + missing.json().get("code").asText());
        push(0, 4, Map.of());
        assertEquals(List.of(0), data(pop("batch=1&autoAck=true" + where("data in (0, 2, 4)"))));
        assertEquals("data in (1, 5)", http.post("/api/v1/consumer-groups/g/subscription",
            Map.of("queue", queue, "where", List.of(List.of("data", "in", List.of(1, 5))))).json().path("where").asText());
        push(4, 7, Map.of());
        assertEquals("where_mismatch", call(where("data in (0, 2, 4)")).json().get("code").asText());
        assertEquals(2, depth("pending"));
        http.post("/api/v1/consumer-groups/g/queues/" + queue + "/seek", Map.of("timestamp", "2020-01-01T00:00:00Z"));
        assertEquals(3, depth("pending"));
        assertEquals(List.of(0, 2, 5), data(pop("")));
        assertEquals("[]", http.post("/api/v1/consumer-groups/g/subscription", Map.of("queue", queue, "where", " ")).json().path("where")
            .asText());
        http.delete("/api/v1/consumer-groups/g/queues/" + queue);
        assertEquals(7, pop("").size());
    }

    @Test
    void limitsExpiryAndTheStepsPopConcernMatchesOnly() {
        configure(Map.of("maxLeased", 2));
        push(0, 3, Map.of("ttlMs", 1));
        push(3, 12, Map.of());
        awaitExpiry();
        List<JsonNode> batch = pop(where("data in (1, 4, 7, 10)"));
        assertEquals(List.of(4, 7), data(batch));
        assertEquals(1, deadLetters().get("total").asInt());
        assertEquals(10, broker.commit(new StepRequest().ack(batch.get(1)).pop(queue, "g")).json().at("/pop/messages/0/data").asInt());
    }

    @Test
    void aHandlerGetsItsMatchesAndWaitsForAFullQueueWithoutLosingAnAttempt() {
        push(0, 1, Map.of());
        configure(Map.of("maxBacklog", 1));
        broker.push(IntStream.range(1, 8).mapToObj(n -> item(n, Map.of("queue", "regions", "partition", queue,
            "headers", Map.of("region", n % 3 == 0 ? "north" : "south", "to", queue)))).toList());
        Awaitility.await().until(() -> http.get("/metrics/prometheus").text().lines()
            .anyMatch(line -> line.contains("NorthHandler") && line.contains("abandoned") && !line.endsWith(" 0.0")));
        configure(Map.of("maxBacklog", 0));
        Awaitility.await().until(() -> depth("pending") == 3);
        List<JsonNode> forwarded = pop("");
        assertEquals(List.of(0, 3, 6), data(forwarded));
        assertEquals("2", forwarded.get(1).at("/headers/attempt").asText());
    }
}
