package dev.lockstep.browse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** What people look up: timers by their time, messages by a text in their payloads. */
@ArquillianTest
@RunAsClient
class LookUpIT {
    private static final long HOUR = 3_600_000;

    private final Broker broker = Broker.ofTestServer();
    private final String queue = Broker.unique("looked-up");

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    private static List<String> texts(JsonNode rows, String field) {
        return StreamSupport.stream(rows.spliterator(), false).map(row -> row.get(field).asText()).toList();
    }

    private void schedule(String inQueue, String key, long delayMs) {
        assertEquals(200, broker.http().post("/api/v1/timers", Map.of("operations", List.of(Map.of("op", "schedule", "queue", inQueue, "timerKey", key,
            "delayMs", delayMs, "txn", key, "payload", "e30=")))).status());
    }

    @Test
    void listsTimersInTheOrderInWhichTheyFire() {
        String other = queue + " é/b";
        schedule(queue, "third", 3 * HOUR);
        schedule(other, "a/b c", 2 * HOUR);
        schedule(queue, "first", HOUR);

        List<String> seen = new ArrayList<>();
        String next = "";
        while (next != null) {
            JsonNode page = broker.http().get("/api/v1/timers?limit=1&after=" + encoded(next)).json();
            page.get("rows").forEach(row -> {
                if (row.get("queue").asText().startsWith(queue)) {
                    seen.add(row.get("timerKey").asText());
                }
            });
            next = page.get("next").textValue();
        }

        assertEquals(List.of("first", "a/b c", "third"), seen);
        assertEquals(List.of("first", "third"), texts(broker.http().get("/api/v1/timers?queue=" + queue).json().get("rows"), "timerKey"));
        String second = broker.http().get("/api/v1/timers?queue=" + encoded(other)).json().at("/rows/0/deliverAt").asText();
        assertEquals(List.of("third"), texts(broker.http().get("/api/v1/timers?queue=" + queue + "&from=" + second).json().get("rows"), "timerKey"));
        assertEquals(List.of("first"), texts(broker.http().get("/api/v1/timers?queue=" + queue + "&to=" + second).json().get("rows"), "timerKey"));
        assertEquals(400, broker.http().get("/api/v1/timers?after=x").status());
        assertEquals(400, broker.http().get("/api/v1/timers?from=x").status());
    }

    @Test
    void movesATimer() {
        schedule(queue, "k", HOUR);
        String path = "/api/v1/timers/" + queue + "/k";
        JsonNode before = broker.http().get(path).json();
        JsonNode moved = broker.http().post(path, Map.of("delayMs", 2 * HOUR)).json();

        assertEquals("rescheduled", moved.get("status").asText());
        JsonNode after = broker.http().get(path).json();
        assertTrue(after.get("deliverAt").asText().compareTo(before.get("deliverAt").asText()) > 0, after::toString);
        assertEquals(before.get("payload"), after.get("payload"));
        assertEquals(before.get("createdAt"), after.get("createdAt"));
        long horizon = 90L * 24 * HOUR;
        assertEquals(200, broker.http().post(path, Map.of("delayMs", horizon)).status());
        assertEquals(403, broker.http().post(path, Map.of("delayMs", horizon + 1)).status());
        assertEquals(400, broker.http().post(path, Map.of()).status());

        assertEquals("rescheduled", broker.http().post(path, Map.of("delayMs", 0)).json().get("status").asText());
        Awaitility.await().until(() -> broker.pop(queue, "subscriptionMode=all&autoAck=true").status() == 200);
        assertEquals("absent", broker.http().post(path, Map.of("delayMs", 0)).json().get("status").asText());
    }

    private Response find(String query) {
        return broker.http().get("/api/v1/messages/search?queue=" + queue + "&" + query);
    }

    /** Python writes JSON in ASCII. */
    @Test
    void findsTextThatWasSentWithEscapes() {
        byte[] body = ("{\"items\":[{\"queue\":\"" + queue + "\",\"payload\":\"M\\u00fcller\"}]}").getBytes(StandardCharsets.UTF_8);
        assertEquals(201, broker.http().post("/api/v1/push", body).status());
        assertEquals(1, find("text=" + encoded("M\u00fcller")).json().get("messages").size());
    }

    @Test
    void findsMessagesByATextInTheirPayloads() {
        // one call, so all of a partition have one instant
        broker.push(IntStream.range(0, 130).mapToObj(i -> Broker.item(queue, "p" + i % 2, "m" + i, Map.of("customer", "c-" + i % 2, "é", i))).toList());
        broker.push(queue, "p0", "last", Map.of("customer", "c-9"));

        JsonNode one = find("text=" + encoded("\"c-9\"")).json();
        assertEquals(List.of("last"), texts(one.get("messages"), "transactionId"));
        assertEquals(131, one.get("searched").asInt());
        assertTrue(one.get("next").isNull(), one::toString);
        // people copy text from pages that show payloads in another form
        assertEquals(1, find("text=" + encoded("{ \"customer\":\n \"c-9\"")).json().get("messages").size());

        List<String> all = new ArrayList<>();
        long searched = 0;
        String next = "";
        while (next != null) {
            JsonNode page = find("text=c-1&after=" + encoded(next)).json();
            all.addAll(texts(page.get("messages"), "transactionId"));
            searched += page.get("searched").asLong();
            next = page.get("next").textValue();
        }
        assertEquals(65, all.size());
        assertEquals(65, all.stream().distinct().count());
        assertEquals(131, searched);
        assertEquals(0, find("text=c-1&partition=p0").json().get("messages").size());
        assertEquals(0, find("text=C-1").json().get("messages").size());
        assertEquals(400, find("text=").status());
        assertEquals(400, find("text=c&after=yesterday").status());
    }
}
