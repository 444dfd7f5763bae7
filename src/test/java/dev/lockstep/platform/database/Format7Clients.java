package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.jobs.TestJobs;
import dev.lockstep.testing.Broker;
import java.util.List;
import java.util.Map;

/** What clients find of the calls of {@code data-formats/write-format-7.sh}. */
record Format7Clients(Broker broker) {
    void goOn(int format) {
        for (String queue : List.of("exports", "prints")) {
            assertEquals("dead", state(queue, "kept"));
            assertEquals("absent", state(queue, "cancelled"));
            assertEquals("waiting", state(queue, "behind"));
            // format 7 kept no trace of a failure apart from its dead letter
            assertEquals(format == 7 ? "settled" : "dead", state(queue, "deleted"));
            assertEquals("waiting", state(queue, "replayed"));
            failAndReplayTheCopy(queue);
            assertEquals(List.of("before", "behind", "replayed"), List.of(next(queue), next(queue), next(queue)));
            assertEquals("settled", state(queue, "behind"));
            assertEquals("settled", state(queue, "replayed"));

            assertEquals(200, broker.http().post("/api/v1/dlq/replay", Map.of("queue", queue)).status());
            assertEquals("cancelled", new TestJobs(broker, queue).cancel("kept"));
            assertEquals("absent", state(queue, "kept"));
        }
    }

    /** The job then has a copy of each release. */
    private void failAndReplayTheCopy(String queue) {
        broker.ack(Broker.messages(broker.pop(queue, "batch=1")).get(0), "failed");
        assertEquals("dead", state(queue, "replayed"));
        String letter = broker.http().get("/api/v1/dlq?queue=" + queue).json().at("/messages/0/id").asText();
        assertEquals(200, broker.http().post("/api/v1/dlq/" + letter + "/replay", Map.of()).status());
        assertEquals("waiting", state(queue, "replayed"));
    }

    private String next(String queue) {
        return Broker.messages(broker.pop(queue, "batch=1&autoAck=true")).get(0).at("/data/of").asText();
    }

    private String state(String queue, String job) {
        return broker.http().get("/api/v1/resources/queues/" + queue + "/jobs/" + job).json().get("state").asText();
    }
}
