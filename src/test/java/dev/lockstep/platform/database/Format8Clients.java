package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import java.util.List;

/** Checks what clients see of the data from {@code data-formats/write-format-8.sh}. */
record Format8Clients(Broker broker) {
    void goOn() {
        assertEquals(List.of(), labels());
        assertEquals(200, broker.http().delete("/api/v1/resources/queues/labels/jobs/label-2").status());
        assertEquals(List.of("label-1"), labels());
    }

    private List<String> labels() {
        return Broker.messages(broker.pop("labels/partition/Default", "batch=2")).stream().map(one -> one.at("/data/of").asText()).toList();
    }
}
