package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import java.util.List;

/** Checks what clients see of the data from {@code data-formats/write-format-9.sh}. */
record Format9Clients(Broker broker) {
    void goOn() {
        assertEquals(List.of("returned", "fresh-1", "fresh-2", "retry-2", "fresh-3"),
            Broker.messages(broker.pop("turns", "batch=10")).stream().map(one -> one.at("/data/of").asText()).toList());
        assertEquals(List.of("digests-1", "digests-2"), broker.http().get("/api/v1/schedules").json().findValuesAsText("queue").stream()
            .filter(queue -> queue.startsWith("digests")).sorted().toList());
    }
}
