package dev.lockstep.deadletter;

import static dev.lockstep.testing.DeadLetterPile.fail;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.DeadLetterPile;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The filters {@code where} and {@code payloadContains}. */
@ArquillianTest
@RunAsClient
class DeadLetterSearchIT {
    private static final long ACCOUNT = 1_541_815_603_606_036_481L;

    private final Http http = Http.ofTestServer();
    private final TestQueue queue = new TestQueue();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @AfterEach
    void removeDeadLetters() {
        DeadLetterPile.remove(queue);
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private String path(String route, String filter, String value) {
        return "/api/v1/dlq" + route + "?queue=" + queue.name() + "&" + filter + "=" + encoded(value);
    }

    private JsonNode post(String action, Map<String, Object> fields, String after) {
        Map<String, Object> body = new HashMap<>(fields);
        body.put("queue", queue.name());
        body.put("after", after);
        Http.Response response = http.post("/api/v1/dlq/" + action, body);
        assertEquals(200, response.status(), response::text);
        return response.json();
    }

    private static List<JsonNode> pages(Function<String, JsonNode> call) {
        List<JsonNode> pages = new ArrayList<>();
        String after = null;
        do {
            JsonNode page = call.apply(after);
            pages.add(page);
            after = page.path("next").textValue();
        } while (after != null);
        return pages;
    }

    private List<JsonNode> pages(String method, String path) {
        return pages(after -> http.send(method, path + (after == null ? "" : "&after=" + encoded(after)), null, Map.of()).json());
    }

    private static List<Integer> each(String field, List<JsonNode> pages) {
        return pages.stream().map(page -> page.required(field).asInt()).toList();
    }

    private static int sum(String field, List<JsonNode> pages) {
        return each(field, pages).stream().mapToInt(Integer::intValue).sum();
    }

    private List<String> found(String filter, String value) {
        JsonNode page = http.get(path("", filter, value)).json();
        assertEquals(Json.write(Map.of(filter, value)), Json.write(page.get("filter")));
        return page.get("messages").findValuesAsText("transactionId");
    }

    @Test
    void findsByFieldsWithExactNumbersAndByText() {
        fail(queue, Map.of("account", ACCOUNT, "to", "ada@example.com"), "transactionId", "a");
        fail(queue, Map.of("account", ACCOUNT + 1, "to", "bob@example.com"), "transactionId", "b", "headers", Map.of("region", "north"));
        fail(queue, Map.of("account", Map.of("long", Long.toString(ACCOUNT))), "transactionId", "c",
            "headers", Map.of("jms-body", "map", "jms-properties", "{\"tries\":{\"long\":\"7\"}}"));

        assertEquals(List.of("c", "a"), found("where", "data.account = " + ACCOUNT));
        assertEquals(List.of("c"), found("where", "properties.tries > 6 and partition = 'Default'"));
        assertEquals(List.of("b", "a"), found("payloadContains", "@example.com"));
        assertEquals(List.of("b"), found("payloadContains", "north"));
        assertEquals(List.of(), found("payloadContains", "%"));
        String both = path("", "payloadContains", "@example") + "&where=" + encoded("data.account = " + ACCOUNT);
        assertEquals(List.of(1, 1, 0, 0), List.of("", "&errorContains=refused", "&errorContains=bank", "&consumerGroup=other").stream()
            .map(more -> http.get(both + more).json().get("total").asInt()).toList());
    }

    @Test
    void aConditionOnAPartitionThatIsGoneIsFalse() {
        fail(queue, 1, "transactionId", "a");
        TestDatabase.ofTestServer().execute(
            "update lockstep.dead_letter set partition_id = 0 where queue_id = (select id from lockstep.queue where name = ?)",
            queue.name());

        assertEquals(List.of("a"), found("where", "data = 1"));
        assertEquals(List.of(), found("where", "partition != 'p'"));
        assertEquals(List.of(), found("where", "properties.JMSXGroupID exists"));
    }

    @Test
    void worksWithoutAQueueExceptForAPurge() {
        TestQueue other = new TestQueue();
        String customer = Broker.unique("customer");
        List.of(queue, other).forEach(one -> List.of(customer, "somebody").forEach(payload -> fail(one, payload)));

        assertEquals(2, sum("total", pages("GET", "/api/v1/dlq?payloadContains=" + customer)));
        assertEquals(2, http.get("/api/v1/dlq/export?payloadContains=" + customer).text().lines().count());
        assertEquals(400, http.delete("/api/v1/dlq?payloadContains=" + customer).status());
        assertEquals(2, sum("done", pages(after -> http.post("/api/v1/dlq/replay",
            after == null ? Map.of("payloadContains", customer) : Map.of("payloadContains", customer, "after", after)).json())));

        for (TestQueue one : List.of(queue, other)) {
            assertEquals(List.of(customer), one.drain("g"));
            assertEquals(List.of("somebody"), TestQueue.payloads(one.deadLetters()));
        }
    }

    @Test
    void eachCallReadsALimitedNumberAndTheNextGoesOn() {
        DeadLetterPile.add(queue, 20_001, "'{\"n\":' || n || '}'");

        List<JsonNode> listed = pages("GET", path("", "where", "data.n <= 30"));
        assertEquals(List.of(10_000, 10_000, 1), each("searched", listed));
        assertEquals(30, listed.stream().flatMap(page -> page.findValuesAsText("id").stream()).distinct().count());
        assertEquals(List.of(10_000, 10_000, 1), each("searched", pages("GET", path("", "where", "data exists") + "&consumerGroup=x")));
        Http.Response export = http.get(path("/export", "where", "data.n <= 30"));
        assertEquals(List.of(30L, "true"), List.of(export.text().lines().count(), export.header("x-lockstep-filtered")));

        assertEquals(30, sum("deleted", pages("DELETE", path("", "where", "data.n <= 30"))));
        assertEquals(19_971, http.get("/api/v1/dlq?limit=1&queue=" + queue.name()).json().get("total").asInt());
    }

    @Test
    void eachCallReadsAndShowsLimitedBytes() {
        DeadLetterPile.add(queue, 34, "'\"' || repeat('x', 1024 * 1024) || '\"'");

        assertEquals(List.of(32, 2), each("searched", pages("GET", path("", "payloadContains", "y"))));
        assertEquals(4, http.get(path("", "payloadContains", "x")).json().get("messages").size());
    }

    @Test
    void aDryRunShowsTheFirstFiveAndChangesNothing() {
        for (int n = 0; n < 9; n++) {
            fail(queue, n);
        }
        for (String action : List.of("replay", "delete")) {
            List<JsonNode> pages = pages(after -> post(action, Map.of("where", List.of(List.of("data", ">", 0)), "dryRun", true,
                "limit", 6), after));
            assertEquals(List.of(6, 2), each("matched", pages));
            assertEquals(List.of("1", "2", "3", "4", "5"), pages.get(0).get("preview").findValuesAsText("data"));
        }
        assertEquals(9, queue.deadLetters().size());

        assertEquals(List.of(3, 3), each("done", pages(after -> post("delete", Map.of("where", "data > 2", "limit", 3), after))));
        assertEquals(List.of("2", "1", "0"), TestQueue.payloads(queue.deadLetters()));
    }

    @Test
    void aReplayEndsAlthoughItsMessagesFailAgain() {
        List.of("ada 1", "bob", "ada 2").forEach(payload -> fail(queue, payload));

        List<JsonNode> pages = pages(after -> {
            JsonNode page = post("replay", Map.of("payloadContains", "ada", "limit", 1), after);
            queue.ack(queue.one(), "dlq");
            return page;
        });

        assertEquals(List.of(1, 1), each("done", pages));
        assertEquals(List.of("ada 2", "ada 1", "bob"), TestQueue.payloads(queue.deadLetters()));
    }

    @Test
    void aDeletionReportsWhatAnotherTransactionHolds() {
        List.of(1, 2).forEach(payload -> fail(queue, payload));
        try (SqlSession holder = SqlSession.open()) {
            holder.run("select from lockstep.dead_letter where id = ?::uuid for update", queue.deadLetters().get(0).get("id").asText());
            JsonNode batch = post("delete", Map.of("where", "data exists"), null);
            assertEquals(List.of(1, 1), List.of(batch.get("done").asInt(), batch.get("failed").asInt()));
        }
        assertEquals(List.of("2"), TestQueue.payloads(queue.deadLetters()));
    }

    @Test
    void changesNothingForBadInput() {
        List.of(1, 2).forEach(payload -> fail(queue, payload));
        String ofList = http.get(path("", "where", "data exists") + "&limit=1").json().get("next").asText();
        for (String fields : List.of("'payloadContains':''", "'payloadContains':null", "'payloadContains':1", "'payloadContains':'\\ud800'",
            "'payloadcontains':'1'", "'where':''", "'where':[]", "'where':null", "'where':{}", "'where':'data =='",
            "'where':'headers.n > 1'", "'where':'data exists','after':'x'", "'where':'data exists','after':'" + ofList + "'")) {
            for (String action : List.of("replay", "delete")) {
                String body = ("{'queue':'" + queue.name() + "'," + fields + "}").replace('\'', '"');
                assertEquals(400, http.post("/api/v1/dlq/" + action, body).status(), body);
            }
        }
        for (String query : List.of("payloadContains=", "payloadContains=%00", "where=", "where=%5B%5D", "where=data")) {
            String filter = "?queue=" + queue.name() + "&" + query;
            assertEquals(List.of(400, 400, 400), List.of(http.get("/api/v1/dlq" + filter).status(),
                http.get("/api/v1/dlq/export" + filter).status(), http.delete("/api/v1/dlq" + filter).status()), query);
        }
        assertEquals(400, http.get(path("", "payloadContains", "1") + "&offset=1").status());
        assertEquals(400, http.delete(path("", "after", ofList)).status());
        assertEquals(2, queue.deadLetters().size());
    }

    @Test
    void confirmsNoFilterThatItWasNotGiven() {
        fail(queue, 1);

        assertFalse(http.get("/api/v1/dlq?queue=" + queue.name()).json().has("filter"));
        assertEquals("false", http.get("/api/v1/dlq/export?queue=" + queue.name()).header("x-lockstep-filtered"));
    }

    @Test
    void theCausesOutliveTheMessage() {
        assertEquals(200, queue.configure("retentionEnabled", true, "completedRetentionSeconds", 1));
        fail(queue, "ada");
        queue.age(Duration.ofHours(1));
        queue.awaitStored();

        JsonNode letter = queue.deadLetters().get(0);
        assertEquals("connection refused", letter.path("errorDetail").asText());
        String export = http.get(path("/export", "payloadContains", "ada")).text();
        assertTrue(export.contains("\"errorDetail\":\"connection refused\""), export);
    }
}
