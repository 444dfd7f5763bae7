package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import java.util.List;
import java.util.Map;

/** Checks what clients see of the data from {@code data-formats/write-format-10.sh}. */
record Format10Clients(Broker broker) {
    void goOn() {
        assertEquals(List.of("urgent-2", "urgent-3", "usual-2", "low-2"), rest("renders"));
        assertEquals(List.of("later", "again-1", "again-2", "first", "fresh"), rest("returns"));
        deadLettersOfAnEncryptedQueueAreReadAndReplayed();
    }

    private void deadLettersOfAnEncryptedQueueAreReadAndReplayed() {
        assertEquals(List.of("exhausted", "declined"), broker.http().get("/api/v1/dlq?queue=vault").json().findValues("data").stream()
            .map(data -> data.path("of").asText()).toList());
        assertEquals(200, broker.http().post("/api/v1/dlq/replay", Map.of("queue", "vault")).status());
        assertEquals(List.of("declined"), rest("vault/partition/cards"));
        assertEquals(List.of("exhausted"), rest("vault/partition/Default"));
    }

    private List<String> rest(String queue) {
        return Broker.messages(broker.pop(queue, "batch=10")).stream().map(one -> one.at("/data/of").asText()).toList();
    }
}
