package dev.lockstep.pop;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** What few queues need is not read until a group has needed it. So each test has a new group, whose first pop must already obey it. */
@ArquillianTest
@RunAsClient
class FirstPopIT {
    enum Way { OF_QUEUE, OF_PARTITION, OF_STEP }

    private final Broker broker = Broker.ofTestServer();
    private final Http http = broker.http();
    private final String queue = Broker.unique("first");
    private final String group = Broker.unique("new");

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @ParameterizedTest
    @EnumSource
    void endsWhereTheValueOfItsLimitChanges(Way way) {
        http.post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("maxLeased", 10, "limitKey", "/customer")));
        push(Map.of("customer", "a"), Map.of("customer", "a"), Map.of("customer", "b"));

        assertEquals(List.of(0L, 1L), pop(way));
    }

    @ParameterizedTest
    @EnumSource
    void endsBeforeItsMessagesAreTooLarge(Way way) {
        IntStream.range(0, 3).forEach(i -> push("x".repeat(3_000_000)));

        assertEquals(List.of(0L, 1L), pop(way));
    }

    @ParameterizedTest
    @EnumSource
    void leavesOutWhatWasReplayedForAnotherGroup(Way way) {
        push(1);
        broker.ack(Broker.messages(broker.pop(queue, "subscriptionMode=all&consumerGroup=" + queue)).get(0), "dlq");
        String id = http.get("/api/v1/dlq?queue=" + queue).json().at("/messages/0/id").asText();
        Http.Response replay = http.post("/api/v1/dlq/" + id + "/replay", Map.of("onlyFailedGroup", true));
        assertTrue(replay.status() < 300, replay.text());

        assertEquals(List.of(0L), pop(way));
    }

    private void push(Object... payloads) {
        assertEquals(201, broker.push(Stream.of(payloads).map(payload -> Broker.item(queue, "p", null, payload)).toList()).status());
    }

    /** The offsets that the group gets. */
    private List<Long> pop(Way way) {
        String query = "?batch=10&subscriptionMode=all&consumerGroup=" + group;
        JsonNode response = switch (way) {
            case OF_QUEUE -> http.get("/api/v1/pop/queue/" + queue + query).json();
            case OF_PARTITION -> http.get("/api/v1/pop/queue/" + queue + "/partition/p" + query).json();
            case OF_STEP -> http.post("/api/v1/transaction", Map.of(
                "operations", List.of(Map.of("type", "push", "queue", queue + "-out", "payload", 1)),
                "pop", Map.of("queue", queue, "batch", 10, "subscriptionMode", "all", "consumerGroup", group))).json().path("pop");
        };
        return StreamSupport.stream(response.path("messages").spliterator(), false).map(message -> message.get("offset").asLong()).toList();
    }
}
