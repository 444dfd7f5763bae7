package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import java.util.List;

/** What clients find of the calls of {@code data-formats/write-format-7.sh}. */
record Format7Clients(Broker broker) {
    void goOn() {
        for (String queue : List.of("exports", "prints")) {
            assertEquals("dead", state(queue, "kept"));
            assertEquals("absent", state(queue, "cancelled"));
            assertEquals("waiting", state(queue, "behind"));
            assertEquals(List.of("replayed", "before", "behind"), List.of(next(queue), next(queue), next(queue)));
            assertEquals("settled", state(queue, "behind"));
        }
    }

    private String next(String queue) {
        return Broker.messages(broker.pop(queue, "batch=1&autoAck=true")).get(0).at("/data/of").asText();
    }

    private String state(String queue, String job) {
        return broker.http().get("/api/v1/resources/queues/" + queue + "/jobs/" + job).json().get("state").asText();
    }
}
