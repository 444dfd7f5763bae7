package dev.lockstep.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A seek says how many messages it skips, and can be bound to a count. */
@ArquillianTest
@RunAsClient
class CountedSeekIT {
    private final Http http = Http.ofTestServer();

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private Http.Response seek(TestQueue queue, Map<String, ?> body) {
        return http.post("/api/v1/consumer-groups/g/queues/" + queue.name() + "/seek", body);
    }

    private JsonNode count(TestQueue queue) {
        return seek(queue, Map.of("toEnd", true, "dryRun", true)).json();
    }

    private Http.Response confirm(TestQueue queue, JsonNode counted) {
        return seek(queue, Map.of("timestamp", counted.get("countedAt"), "onlyForward", true, "maxSkipped", counted.get("skipped")));
    }

    private List<String> auditedCounts(TestQueue queue) {
        return http.get("/api/v1/audit").json().findParents("action").stream()
            .filter(entry -> entry.get("action").asText().endsWith(queue.name() + "/seek")).map(entry -> entry.path("count").asText())
            .toList();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void skipsOnlyWhatWasCounted(boolean isOrdered) {
        TestQueue queue = new TestQueue("ordered", isOrdered);
        queue.pushAll(List.of("settled", "running", "waiting"));
        queue.push("elsewhere", "partition", "p");
        queue.ack(queue.one(), "completed");
        JsonNode running = queue.one();
        JsonNode counted = count(queue);
        assertEquals(3, counted.get("skipped").asInt());
        assertEquals(3, queue.depth("g"));

        queue.pushAll(List.of("later", "latest"));
        queue.push("in a new partition", "partition", "q");
        assertEquals(3, confirm(queue, counted).json().get("skipped").asInt());

        assertEquals(3, queue.depth("g"));
        assertFalse(queue.ack(running, "failed"));
        assertEquals(List.of("later", "latest"), queue.drain("g"));
        assertEquals(List.of("3"), auditedCounts(queue));
    }

    @Test
    void bringsNothingBackThatWasSettledSinceTheCount() {
        TestQueue queue = new TestQueue();
        queue.push("counted");
        JsonNode counted = count(queue);
        queue.pushAll(List.of("settled", "running", "waiting"));
        queue.ack(queue.one(), "completed");
        queue.ack(queue.one(), "completed");
        JsonNode running = queue.one();

        assertEquals(0, confirm(queue, counted).json().get("skipped").asInt());
        assertTrue(queue.ack(running, "completed"));
        assertEquals(List.of("waiting"), queue.drain("g"));
    }

    @Test
    void leavesTheLaterJobsOfAWorkQueueAsTheyAre() {
        TestQueue queue = new TestQueue("ordered", false);
        queue.push("retrying");
        queue.ack(queue.one(), "failed", "delayMs", 600_000);
        queue.push("low", "priority", 1);
        queue.push("usual");
        queue.push("high", "priority", 6);
        JsonNode counted = count(queue);
        queue.push("settled", "priority", 9);
        queue.push("running", "priority", 8);
        queue.push("later low", "priority", 1);
        queue.push("later");
        queue.ack(queue.one(), "completed");
        JsonNode running = queue.one();

        assertEquals(4, counted.get("skipped").asInt());
        assertEquals(4, confirm(queue, counted).json().get("skipped").asInt());
        assertEquals(3, queue.depth("g"));
        assertTrue(queue.ack(running, "completed"));
        queue.age(Duration.ofHours(1));
        assertEquals(List.of("later", "later low"), queue.drain("g"));
    }

    @Test
    void countsOnlyWhatTheGroupWouldGet() {
        TestQueue queue = new TestQueue();
        queue.pop("where", "data = 'mine'");
        queue.pushAll(List.of("mine", "other", "mine", "other"));
        queue.push("mine", "transactionId", "cancelled");
        http.delete("/api/v1/resources/queues/" + queue.name() + "/jobs/cancelled");
        Awaitility.await().untilAsserted(() -> assertEquals(2, count(queue).get("skipped").asInt()));
        assertEquals(2, seek(queue, Map.of("toEnd", true)).json().get("skipped").asInt());
    }

    @Test
    void countsBeforeATimeAndTakesTheFutureForNow() {
        TestQueue queue = new TestQueue();
        queue.push("old");
        JsonNode between = count(queue).get("countedAt");
        queue.pushAll(List.of("new", "newer"));

        JsonNode future = seek(queue, Map.of("timestamp", "2999-01-01T00:00:00Z", "dryRun", true)).json();
        assertEquals(3, future.get("skipped").asInt());
        assertEquals(future.get("countedAt"), future.get("targetTimestamp"));
        assertEquals(1, seek(queue, Map.of("timestamp", between)).json().get("skipped").asInt());
        assertEquals(0, seek(queue, Map.of("timestamp", "1970-01-01T00:00:00Z")).json().get("skipped").asInt());
        assertEquals(List.of("old", "new", "newer"), queue.drain("g"));
    }

    @Test
    void changesNothingIfItWouldSkipMoreThanWasConfirmed() {
        TestQueue queue = new TestQueue();
        queue.pushAll(List.of(1, 2));
        queue.ack(queue.one(), "completed");
        JsonNode counted = count(queue);
        queue.seekToStart("g");

        assertEquals(409, confirm(queue, counted).status());
        assertEquals(List.of("0"), auditedCounts(queue));
        for (Map<String, ?> bad : List.of(Map.of("toEnd", true, "maxSkipped", -1), Map.of("toEnd", true, "maxSkipped", "2"),
                Map.of("toEnd", true, "dryRun", "true"), Map.of("toEnd", true, "onlyForward", 1))) {
            assertEquals(400, seek(queue, bad).status(), bad::toString);
        }
        String inQuery = "/api/v1/consumer-groups/g/queues/" + queue.name() + "/seek?dryRun=true";
        assertEquals(400, http.post(inQuery, Map.of("toEnd", true)).status());
        assertEquals(2, queue.depth("g"));
        assertEquals(2, seek(queue, Map.of("toEnd", true, "maxSkipped", 2)).json().get("skipped").asInt());
    }
}
