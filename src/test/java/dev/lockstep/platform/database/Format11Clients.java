package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Broker;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Checks what clients see of the data from {@code data-formats/write-format-11.sh}. */
record Format11Clients(Broker broker) {
    void goOn() {
        assertEquals(List.of("first-key", "second-key"), broker.http().get("/api/v1/dlq?queue=safe").json().findValues("data").stream()
            .map(data -> data.path("of").asText()).sorted().toList());
        assertEquals(200, broker.http().post("/api/v1/dlq/replay", Map.of("queue", "safe")).status());
        assertEquals(List.of("first-key", "second-key"), rest("safe"));

        for (String queue : List.of("statements", "mailings")) {
            for (String job : List.of("wrong-failed", "wrong-1", "wrong-2", "wrong-delayed")) {
                assertEquals("absent", state(queue, job), job);
            }
            assertEquals("waiting", state(queue, "right-2"));
            assertEquals(List.of("right-1", "right-2"), rest(queue));
        }
    }

    /** On an ordered partition, a batch ends before a cancelled message. */
    private List<String> rest(String queue) {
        return Stream.generate(() -> Broker.messages(broker.pop(queue, "batch=10&autoAck=true"))).takeWhile(some -> !some.isEmpty())
            .flatMap(List::stream).map(one -> one.at("/data/of").asText()).toList();
    }

    private String state(String queue, String job) {
        return broker.http().get("/api/v1/resources/queues/" + queue + "/jobs/" + job).json().get("state").asText();
    }
}
