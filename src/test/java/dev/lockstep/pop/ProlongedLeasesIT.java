package dev.lockstep.pop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A step that acks and pops on one partition wakes other pops only if they could learn something. */
@ArquillianTest
@RunAsClient
class ProlongedLeasesIT {
    private final Broker broker = Broker.ofTestServer();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @ParameterizedTest
    @CsvSource({"300, false, 0, false", "200, false, 0, true", "300, true, 0, true", "300, false, 5, true"})
    void onlyALeaseThatGoesOnWakesNobody(int leaseSeconds, boolean autoAck, int maxLeased, boolean wakes) {
        TestQueue queue = new TestQueue("maxLeased", maxLeased);
        queue.pushAll(List.of(0, 1, 2));
        JsonNode first = queue.one("leaseSeconds", 300);
        assertFalse(isReady(queue));

        Http.Response step = broker.http().post("/api/v1/transaction", Map.of(
            "operations", List.of(Map.of("type", "ack", "transactionId", first.get("transactionId"),
                "partitionId", first.get("partitionId"), "leaseId", first.get("leaseId"), "consumerGroup", "g")),
            "pop", Map.of("queue", queue.name(), "consumerGroup", "g", "batch", 1, "leaseSeconds", leaseSeconds, "autoAck", autoAck)));

        assertEquals(1, step.json().at("/pop/messages/0/data").asInt(), step::text);
        assertEquals(wakes, isReady(queue));
    }

    private boolean isReady(TestQueue queue) {
        return broker.http().get("/api/v1/pop/queue/" + queue.name() + "/ready?timeout=1&consumerGroup=g&subscriptionMode=all").json()
            .get("ready").asBoolean();
    }
}
