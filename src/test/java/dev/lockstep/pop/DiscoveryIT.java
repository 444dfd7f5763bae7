package dev.lockstep.pop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The order in which a pop takes messages from the queues of a namespace (contract section B.3). */
@ArquillianTest
@RunAsClient
class DiscoveryIT {
    private final Broker broker = Broker.ofTestServer();
    private final String namespace = Broker.unique("ns");

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @ParameterizedTest
    @ValueSource(strings = {"delayedProcessing", "windowBuffer"})
    void whatIsHeldBackStandsInNobodysWay(String option) {
        String held = queue("held", Map.of(option, 600));
        String free = queue("free", Map.of());
        broker.push(held, "p", null, "held");
        broker.push(free, "p", null, "free");

        assertEquals(List.of("free"), pop(1));
    }

    @Test
    void endsDelaysMessageByMessage() {
        String delayed = queue("delayed", Map.of("delayedProcessing", 1));
        broker.push(delayed, "p", null, "first");
        broker.push(delayed, "p", null, "second");

        assertEquals(List.of("first", "second"), IntStream.range(0, 2).mapToObj(i -> awaited()).toList());
    }

    @Test
    void partitionsTakeTurns() {
        String busy = queue("busy", Map.of());
        String quiet = queue("quiet", Map.of());
        broker.push(IntStream.range(0, 3).mapToObj(i -> Broker.item(busy, "p", null, "busy")).toList());
        broker.push(quiet, "p", null, "quiet");

        assertEquals(List.of("busy", "quiet", "busy", "busy"), pop(4));
    }

    @Test
    void aPartitionWithAReleasedMessageWaitsForItsNextTurn() {
        broker.push(queue("failing", Map.of()), "p", null, "failing");
        broker.push(queue("waiting", Map.of()), "p", null, "waiting");
        JsonNode failing = Broker.messages(discover("autoAck=false")).get(0);
        broker.ack(failing, "retry");

        assertEquals(List.of("waiting", "failing"), pop(2));
    }

    private String queue(String name, Map<String, Object> options) {
        String queue = Broker.unique(name);
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "namespace", namespace, "options", options));
        return queue;
    }

    /** Returns the payloads of several pops of one message each. */
    private List<String> pop(int pops) {
        return IntStream.range(0, pops).mapToObj(i -> Broker.messages(discover("autoAck=true")).get(0).get("data").textValue()).toList();
    }

    private String awaited() {
        List<JsonNode> messages = new ArrayList<>();
        Awaitility.await().until(() -> messages.addAll(Broker.messages(discover("autoAck=true"))));
        return messages.get(0).get("data").textValue();
    }

    private Response discover(String query) {
        return broker.http().get("/api/v1/pop?namespace=" + namespace + "&batch=1&subscriptionMode=all&consumerGroup=g&" + query);
    }
}
