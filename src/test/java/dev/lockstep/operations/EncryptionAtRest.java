package dev.lockstep.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.StepRequest;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Which data is stored encrypted, and who sees it decrypted. */
interface EncryptionAtRest extends OperatedServer {
    Map<String, Object> ENCRYPTING = Map.of("encryptionEnabled", true);
    Map<String, Object> SECRET = Map.of("secret", "caf\u00e9 \ud83d\udd12");

    private String encryptingQueue() {
        String queue = Broker.unique("sealed");
        JsonNode response = configure(queue, ENCRYPTING);
        assertFalse(response.has("encryptionActive"), response.toString());
        return queue;
    }

    private String stored(String queue, String column) {
        return database().text("select string_agg(" + column + "::text, ' ' order by message_offset) from lockstep.message m"
            + " join lockstep.partition p on p.id = m.partition_id join lockstep.queue q on q.id = p.queue_id where q.name = ?", queue);
    }

    private void assertSealed(String text) {
        assertFalse(text.contains("secret") || text.contains("caf\u00e9"), text);
        assertTrue(text.contains("\"authTag\""), text);
    }

    @Test
    default void storesPayloadsEncryptedAndDeliversThemDecrypted() {
        String queue = encryptingQueue();
        push(queue, "p", SECRET);
        assertTrue(broker().commit(new StepRequest().push(queue, "p", "t", SECRET)).json().get("success").asBoolean());

        assertSealed(stored(queue, "payload"));
        assertEquals("true true", stored(queue, "encrypted"));
        assertEquals(List.of(Json.write(SECRET), Json.write(SECRET)), payloads(queue));
    }

    @Test
    default void aTimersPayloadIsEncryptedWhenItIsScheduledAndWhenItHasFired() {
        String queue = encryptingQueue();
        String payload = Base64.getEncoder().encodeToString(Json.write(SECRET).getBytes(StandardCharsets.UTF_8));
        server().http().post("/api/v1/timers", List.of(Map.of("op", "schedule", "queue", queue, "timerKey", "k", "delayMs", 3_600_000,
            "txn", "t", "payload", payload)));

        JsonNode timer = server().http().get("/api/v1/timers/" + queue + "/k").json();
        assertTrue(timer.get("encrypted").asBoolean());
        assertSealed(new String(Base64.getDecoder().decode(timer.get("payload").asText()), StandardCharsets.UTF_8));
        endEncryption(queue);
        database().execute("update lockstep.timer set due_at = clock_timestamp() where queue_name = ?", queue);
        eventually().untilAsserted(() -> assertEquals(List.of(Json.write(SECRET)), payloads(queue)));
        assertSealed(stored(queue, "payload"));
    }

    /** Write access to the database must not help anybody to read payloads by moving them to another queue. */
    @Test
    default void aPayloadDoesNotDecryptInAnotherQueue() {
        String secret = encryptingQueue();
        String own = encryptingQueue();
        push(secret, "p", SECRET);
        push(own, "p", 1);
        database().execute("update lockstep.message set payload = (select payload from lockstep.message where partition_id = ?) where partition_id = ?",
            partitionId(secret, "p"), partitionId(own, "p"));

        assertEquals(List.of(), payloads(own));
        assertEquals(List.of(Json.write(SECRET)), payloads(secret));
    }

    @Test
    default void showsDeadLettersAndMessageDetailsDecrypted() {
        String queue = encryptingQueue();
        push(queue, "p", SECRET);
        JsonNode message = Broker.messages(broker().pop(queue, "")).get(0);
        String detail = "/api/v1/messages/" + message.get("partitionId").asText() + "/" + message.get("transactionId").asText();

        assertEquals(Json.write(SECRET), server().http().get(detail).json().get("data").toString());
        assertTrue(server().http().get(detail).json().get("isEncrypted").asBoolean());
        assertEquals(200, broker().ack(message, "dlq").status());
        assertEquals(Json.write(SECRET), server().http().get("/api/v1/dlq?queue=" + queue).json().at("/messages/0/data").toString());
        assertSealed(database().text("select payload from lockstep.dead_letter where message_id = ?::uuid", message.get("id").asText()));
    }

    @Test
    default void appliesTheQueueOptionToLaterPushes() {
        String queue = Broker.unique("toggled");
        push(queue, "p", 1);
        configure(queue, ENCRYPTING);
        push(queue, "p", 2);
        endEncryption(queue);
        push(queue, "p", 3);

        assertEquals("false true false", stored(queue, "encrypted"));
        assertEquals(List.of("1", "2", "3"), payloads(queue));
    }

    @Test
    default void encryptsBufferedMessages() {
        String queue = encryptingQueue();
        maintain("", true);
        try {
            push(queue, "p", SECRET);
            assertSealed(database().text("select payload from lockstep.buffered_message where queue_name = ?", queue));
        } finally {
            maintain("", false);
        }
        eventually().untilAsserted(() -> assertEquals(List.of(Json.write(SECRET)), payloads(queue)));
        assertSealed(stored(queue, "payload"));
    }

    @Test
    default void delaysFiltersAndExpiryWorkOnEncryptedPayloads() {
        String queue = encryptingQueue();
        JsonNode pushed = broker().push(List.of(Map.of("queue", queue, "payload", SECRET, "delayMs", 3_600_000),
            Map.of("queue", queue, "payload", 1), Map.of("queue", queue, "payload", SECRET, "delayMs", 20, "ttlMs", 1),
            Map.of("queue", queue, "payload", SECRET, "delayMs", 20))).json();
        assertSealed(database().text("select payload from lockstep.delayed_message where message_id::text = ?",
            pushed.at("/0/message_id").asText()));
        assertEquals(Json.write(SECRET), Json.write(broker().http().get("/api/v1/resources/queues/" + queue + "/delayed?id="
            + pushed.at("/0/message_id").asText()).json().at("/messages/0/data")));
        List<JsonNode> popped = Broker.messages(
            broker().pop(queue, "consumerGroup=g&subscriptionMode=all&wait=true&where=data.secret%20exists"));
        assertEquals(List.of(Json.write(SECRET)), popped.stream().map(message -> Json.write(message.get("data"))).toList());
        assertEquals(Json.write(SECRET), Json.write(broker().http().get("/api/v1/dlq?queue=" + queue).json().at("/messages/0/data")));
    }
}
