package dev.lockstep.operations;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.awaitility.core.ConditionFactory;

/** A server with a key whose cleanups run several times a second, and helpers for its tests. */
interface OperatedServer {
    Duration LIMIT = Duration.ofSeconds(60);

    ServerProcess server();

    default Broker broker() {
        return new Broker(server().http());
    }

    default TestDatabase database() {
        return server().database();
    }

    default ConditionFactory eventually() {
        return await().atMost(LIMIT).pollInterval(Duration.ofMillis(50));
    }

    default JsonNode configure(String queue, Map<String, Object> options) {
        Response response = server().http().post("/api/v1/configure", Map.of("queue", queue, "options", options));
        assertEquals(200, response.status(), response.text());
        return response.json();
    }

    default void endEncryption(String queue) {
        Response response = server().http().post("/api/v1/configure?decrypt=true", Map.of("queue", queue, "encryptionEnabled", false));
        assertEquals("false", response.json().at("/options/encryptionEnabled").asText(), response.text());
    }

    default void push(String queue, String partition, Object... payloads) {
        List<Map<String, Object>> items = java.util.Arrays.stream(payloads)
            .map(payload -> Broker.item(queue, partition, null, payload)).toList();
        assertEquals(201, broker().push(items).status());
    }

    /** Switches a maintenance mode: "" for pushes, "/pop" for pops. */
    default JsonNode maintain(String mode, boolean enabled) {
        Response response = server().http().post("/api/v1/system/maintenance" + mode, Map.of("enabled", enabled));
        assertEquals(200, response.status(), response.text());
        return response.json();
    }

    default JsonNode pauses(Map<String, Boolean> switched) {
        Response response = server().http().post("/api/v1/system/kv-timers", switched);
        assertEquals(200, response.status(), response.text());
        return response.json();
    }

    /** Returns the messages that a new group gets from a queue, as JSON text. */
    default List<String> payloads(String queue) {
        return broker().drain(queue).stream().map(message -> message.get("data").toString()).toList();
    }

    default long partitionId(String queue, String partition) {
        return database().number("select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ? and p.name = ?", queue,
            partition);
    }

    default long storedMessages(long partition) {
        return database().number("select count(*) from lockstep.message where partition_id = ?", partition);
    }

    /** Makes every message of a queue older by this much. */
    default void age(String queue, String interval) {
        database().execute("""
            update lockstep.message set created_at = created_at - ?::interval
            where partition_id in (select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?)""", interval, queue);
        database().execute("""
            update lockstep.retention_due set due_at = due_at - ?::interval
            where partition_id in (select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?)""", interval, queue);
    }

    /** Checks a queue's partitions for old messages now. Partitions that wait for a group or for the end of a lease are checked rarely. */
    default void look(String queue) {
        database().execute("""
            update lockstep.retention_due set due_at = clock_timestamp()
            where partition_id in (select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?)""", queue);
    }
}
