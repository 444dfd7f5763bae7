package dev.lockstep.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TestDatabase;
import java.util.List;
import java.util.Map;

/** Makes dead letters of an encrypted queue on one node, and replays them on another. Each has a partition of its own name. */
final class VaultLetters {
    private static final String QUEUE = "vault";

    private final TestDatabase database;

    VaultLetters(ServerProcess node) {
        database = node.database();
        assertEquals(200, node.http().post("/api/v1/configure", Map.of("queue", QUEUE, "options", Map.of("encryptionEnabled", true)))
            .status());
    }

    /** One by an ack, and one by a pop that finds its message expired. Returns their payloads. */
    List<String> make(ServerProcess node) {
        Broker broker = new Broker(node.http());
        String acked = Broker.unique("secret");
        assertEquals(201, broker.push(QUEUE, acked, null, acked).status());
        assertEquals(200, broker.ack(pop(node, acked).get(0), "dlq").status());
        String expired = Broker.unique("secret");
        assertEquals(201, broker.push(List.of(Map.of("queue", QUEUE, "partition", expired, "payload", expired, "ttlMs", 3_600_000)))
            .status());
        database.execute("update lockstep.message set expires_at = now() where expires_at is not null");
        assertEquals(List.of(), pop(node, expired));
        return List.of(acked, expired);
    }

    void assertReplays(ServerProcess node, List<String> payloads) {
        for (String payload : payloads) {
            JsonNode letter = node.http().get("/api/v1/dlq?queue=" + QUEUE + "&partition=" + payload).json().at("/messages/0");
            assertEquals(payload, letter.path("data").textValue(), letter::toString);
            assertEquals(200, node.http().post("/api/v1/dlq/" + letter.get("id").asText() + "/replay", Map.of()).status());
            assertEquals(payload, pop(node, payload).get(0).get("data").textValue());
        }
    }

    long plain() {
        return database.number("select count(*) from lockstep.dead_letter where payload like '%secret%'");
    }

    private static List<JsonNode> pop(ServerProcess node, String partition) {
        return Broker.messages(node.http().get("/api/v1/pop/queue/" + QUEUE + "/partition/" + partition));
    }
}
