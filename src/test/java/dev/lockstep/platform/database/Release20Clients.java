package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.TestDatabase;
import java.util.Map;

/** Checks what clients see of the data from {@code data-formats/write-2.0.0.sh}. */
record Release20Clients(Broker broker, TestDatabase database) {
    /** @param windowStart of the schedule before the upgrade, which loading the dump has moved */
    void goOn(String windowStart) {
        JsonNode nameless = Broker.messages(broker.pop("nameless", "batch=1")).getFirst();
        assertEquals("", nameless.get("transactionId").asText());
        assertTrue(broker.ack(nameless, "completed").json().at("/0/success").asBoolean());

        assertEquals(windowStart, windowStart(database));
        assertEquals(1, database.number(
            "select count(*) from lockstep.delayed_message where transaction_id = 'distant' and due_at > now() + interval '56 years'"));

        assertEquals(200, broker.http().post("/api/v1/configure", Map.of("queue", "audits", "options", Map.of("encryptionEnabled", true)))
            .status());
        assertEquals(200, broker.http().delete("/api/v1/resources/queues/audits").status());
        assertEquals(201, broker.push("audits", "p", "after-deletion", "secret").status());
        assertEquals(1, database.number("select count(*) from lockstep.message where transaction_id = 'after-deletion' and encrypted"));
    }

    static String windowStart(TestDatabase database) {
        return database.text("select runs_from::text from lockstep.schedule where name = 'spring'");
    }
}
