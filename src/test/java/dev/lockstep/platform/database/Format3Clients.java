package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** What clients find of the calls of {@code data-formats/write-format-3.sh}, once maintenance has ended and timers fire. */
final class Format3Clients {
    private static final ConditionFactory SOON = Awaitility.await().atMost(Duration.ofSeconds(60));

    private final Http http;
    private final Broker broker;
    private final TestDatabase database;

    Format3Clients(Http http, TestDatabase database) {
        this.http = http;
        this.broker = new Broker(http);
        this.database = database;
    }

    void goOn() {
        jobsKeepPrioritiesAttemptsAndExpiry();
        jobsKeepLeasesAndBackOff();
        theFilteredGroupKeepsItsLeaseAndBothFilters();
        whatWaitedArrivesWithItsHeaders();
        whatIsGoneIsStillADuplicate();
        temporaryThingsEnd();
        assertEquals("schedule", http.get("/api/v1/schedules/yearly").json().at("/headers/from").asText());
        assertTrue(http.get("/api/v1/steps").text().contains("receipts"));
    }

    private void jobsKeepPrioritiesAttemptsAndExpiry() {
        List<JsonNode> jobs = popAll("jobs", "");
        assertEquals(List.of("urgent", "due", "lasting", "low"), ids(jobs));
        assertEquals(List.of(1, 2, 1, 1), jobs.stream().map(job -> job.get("deliveryAttempt").asInt()).toList());
        assertEquals("caf\u00e9", jobs.get(2).at("/headers/kind").asText());

        JsonNode dead = http.get("/api/v1/dlq?queue=jobs").json();
        assertEquals(List.of("expired", "dead"), dead.findValuesAsText("transactionId"));
        assertEquals(List.of("poster"), dead.findValuesAsText("kind"));
    }

    private void jobsKeepLeasesAndBackOff() {
        String partition = partitionOf("jobs");
        String lease = database.text("select lease_id from lockstep.open_message where partition_id = ?::bigint and lease_id is not null",
            partition);
        assertAcked(Map.of("transactionId", "leased", "partitionId", partition, "leaseId", lease));

        http.post("/api/v1/resources/partitions/" + partition + "/retry", Map.of());
        JsonNode waited = awaitMessage("jobs");
        assertEquals("waiting", waited.get("transactionId").asText());
        // its one retry is used up
        assertTrue(broker.ack(waited, "failed").json().at("/0/dlq").asBoolean());
        assertEquals(0, database.number("select count(*) from lockstep.open_message where partition_id = ?::bigint", partition));
    }

    private void theFilteredGroupKeepsItsLeaseAndBothFilters() {
        assertEquals(List.of(), popAll("parcels", "consumerGroup=depot"));
        assertAcked(Map.of("transactionId", "north-2", "partitionId", partitionOf("parcels"), "consumerGroup", "depot",
            "leaseId", database.text("select lease_id from lockstep.cursor where consumer_group = 'depot'")));

        assertEquals(List.of("north-3", "south-4"), ids(popAll("parcels", "consumerGroup=depot")));
    }

    private void whatWaitedArrivesWithItsHeaders() {
        assertEquals("buffer", awaitMessage("held-back").at("/headers/from").asText());
        assertEquals(List.of(), popAll("later", ""));
        assertEquals("duplicate", push("later", "delayed"));

        database.execute("update lockstep.delayed_message set due_at = now() where transaction_id = 'delayed'");
        database.execute("update lockstep.timer set due_at = now(), deliver_at = now() where timer_key = 'call'");

        JsonNode delayed = awaitMessage("later");
        assertEquals("delayed delay", delayed.at("/data/of").asText() + " " + delayed.at("/headers/from").asText());
        assertEquals("timer", awaitMessage("reminders").at("/headers/from").asText());
    }

    private void whatIsGoneIsStillADuplicate() {
        assertEquals(List.of("duplicate", "duplicate"), List.of(push("brief", "removed"), push("emptied", "purged")));
        assertEquals(List.of(), broker.drain("brief"));
        assertEquals(List.of(), broker.drain("emptied"));

        assertEquals(201, http.send("POST", "/api/v1/push", "{\"items\":[{\"queue\":\"once\",\"payload\":{\"of\":\"once\"}}]}",
            Map.of("Idempotency-Key", "once")).status());
        assertEquals(1, broker.drain("once").size());
    }

    private void temporaryThingsEnd() {
        assertTrue(http.post("/api/v1/pull/close", Map.of("queue", "replies")).json().get("deleted").asBoolean());
        assertTrue(http.post("/api/v1/pull/close", Map.of("queue", "parcels", "consumerGroup", "visitor")).json().get("deleted")
            .asBoolean());
    }

    private void assertAcked(Map<String, String> ack) {
        JsonNode result = http.post("/api/v1/ack", ack).json().get(0);
        assertTrue(result.get("success").asBoolean() && !result.get("noop").asBoolean(), result.toString());
    }

    private String push(String queue, String transactionId) {
        return broker.push(queue, "Default", transactionId, 1).json().at("/0/status").asText();
    }

    private String partitionOf(String queue) {
        return database.text("select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?", queue);
    }

    private JsonNode awaitMessage(String queue) {
        return SOON.until(() -> Broker.messages(broker.pop(queue, "batch=1")), messages -> !messages.isEmpty()).get(0);
    }

    /** Completes one message after the other. */
    private List<JsonNode> popAll(String queue, String group) {
        List<JsonNode> all = new ArrayList<>();
        while (all.addAll(Broker.messages(broker.pop(queue + "/partition/Default", "batch=1&" + group)))) {
            broker.ack(all.get(all.size() - 1), "completed");
        }
        return all;
    }

    private static List<String> ids(List<JsonNode> messages) {
        return messages.stream().map(message -> message.get("transactionId").asText()).toList();
    }
}
