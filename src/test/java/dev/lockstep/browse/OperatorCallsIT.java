package dev.lockstep.browse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes that create nothing, the payloads of unsettled messages, and the counts in the audit log. */
@ArquillianTest
@RunAsClient
class OperatorCallsIT {
    private final Http http = Http.ofTestServer();

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void anUpdateCreatesNoQueue() {
        Map<String, Object> body = Map.of("queue", Broker.unique("updated"));
        assertEquals(List.of(404, 400, 400, 200, 200), Stream.of("updateOnly=true", "updateOnly=true&createOnly=true", "updateOnly=maybe",
            "updateOnly=false&createOnly=true", "updateOnly=true").map(query -> http.post("/api/v1/configure?" + query, body).status())
            .toList());
    }

    @Test
    void anUpdateCreatesNoSchedule() {
        String name = Broker.unique("updated");
        String path = "/api/v1/schedules/" + name;
        Map<String, Object> body = Map.of("cron", "@yearly", "queue", name, "payload", 1);
        assertEquals(List.of(404, 400, 200, 200), Stream.of("updateOnly=true", "updateOnly=true&replace=false", "replace=false",
            "updateOnly=true").map(query -> http.put(path + "?" + query, body).status()).toList());
        http.delete(path);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void unsettledMessagesHaveTheirPayloadsUpToALimit(boolean ordered) {
        TestQueue queue = new TestQueue("ordered", ordered);
        queue.pushAll(List.of("small", "x".repeat(256 * 1024 - 1)));
        IntStream.range(0, 16).forEach(n -> queue.push("y".repeat(256 * 1024 - 2)));

        JsonNode page = http.get("/api/v1/resources/queues/" + queue.name() + "/unsettled").json();

        assertEquals("small waiting", page.at("/messages/0/data").asText() + " " + page.at("/messages/0/state").asText());
        assertEquals(Stream.of(List.of("true", "false"), Collections.nCopies(15, "true"), List.of("false")).flatMap(List::stream).toList(),
            page.findValuesAsText("payloadAvailable"));
    }

    @Test
    void theirPayloadsAreDecrypted() {
        TestQueue queue = new TestQueue("encryptionEnabled", true);
        queue.push("secret");
        assertEquals("secret", http.get("/api/v1/resources/queues/" + queue.name() + "/unsettled").json().at("/messages/0/data").asText());
    }

    @Test
    void theAuditLogCountsWhatACallHasRemoved() {
        TestQueue queue = new TestQueue();
        String path = "/api/v1/resources/queues/" + queue.name();
        IntStream.range(0, 6).forEach(n -> queue.push(Map.of("n", n), "transactionId", "m" + n));
        assertFalse(newestEntry(queue).has("count"));

        String cutOff = "data.n < 2 and transactionId != '" + "x".repeat(2000) + "'";
        assertEquals(200, http.post(path + "/cancel-jobs", Map.of("where", cutOff)).status());
        assertEquals(2, newestEntry(queue).path("count").asInt());
        assertTrue(newestEntry(queue).path("detail").asText().startsWith("{\"where\""));
        for (int removed : List.of(1, 0)) {
            http.delete(path + "/jobs/m5");
            assertEquals(removed + " null", newestEntry(queue).path("count") + " " + newestEntry(queue).path("detail"));
        }
        JsonNode purge = http.delete(path + "/messages").json();
        assertEquals(purge.get("purged"), newestEntry(queue).get("count"));
    }

    @Test
    void auditsAKeyOnlyOnRequestAndKeepsItsExpiry() {
        String path = "/api/v1/kv/audited/" + Broker.unique("key");
        http.put(path, Map.of("value", 1, "ttlSeconds", 600, "keepExpiry", true));
        JsonNode expiry = http.get(path).json().get("expiresAt");
        assertTrue(expiry.isTextual());
        assertFalse(http.get("/api/v1/audit").text().contains(path));

        Map<String, Object> change = Map.of("value", 2, "forever", true, "keepExpiry", true);
        assertEquals(400, http.send("PUT", path, change, Map.of("x-lockstep-audit", "please")).status());
        assertEquals(1, http.get(path).json().get("value").asInt());
        assertEquals(200, http.send("PUT", path, change, Map.of("x-lockstep-audit", "true")).status());
        assertEquals(expiry, http.get(path).json().get("expiresAt"));
        assertTrue(http.get("/api/v1/audit").text().contains(path));

        http.put(path, Map.of("value", 3, "forever", true));
        assertTrue(http.get(path).json().get("expiresAt").isNull());
    }

    private JsonNode newestEntry(TestQueue queue) {
        return http.get("/api/v1/audit").json().findParents("action").stream()
            .filter(entry -> entry.path("subject").asText().contains(queue.name())).findFirst().orElseThrow();
    }
}
