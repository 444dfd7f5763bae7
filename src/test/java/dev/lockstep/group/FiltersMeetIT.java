package dev.lockstep.group;

import static dev.lockstep.testing.TestQueue.payloads;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Filters together with delays, replays and what operators do. */
@ArquillianTest
@RunAsClient
class FiltersMeetIT {
    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDelayedMessageIsJudgedByTheFilterOfItsPush(boolean ordered) {
        TestQueue queue = new TestQueue("ordered", ordered);
        assertEquals(List.of(), queue.pop("where", "data = 'north'"));
        queue.pushAll(List.of("north", "south"), "delayMs", 500);
        queue.push("north", "delayMs", 3_600_000);
        assertEquals(200, Http.ofTestServer().post("/api/v1/consumer-groups/g/subscription",
            Map.of("queue", queue.name(), "where", "headers.region = 'south'")).status());
        queue.endDelays();
        queue.push("later", "headers", Map.of("region", "south"));
        assertEquals(List.of("north", "north", "later"), queue.drain("g"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void eachReplayIsJudgedByTheFirstTransactionId(boolean ordered) {
        TestQueue queue = new TestQueue("ordered", ordered);
        queue.push("pay", "transactionId", "order-7");
        for (int i = 0; i < 2; i++) {
            queue.ack(queue.one("where", "transactionId prefix 'order-'"), "dlq");
            Http.ofTestServer().post("/api/v1/dlq/" + queue.deadLetters().get(0).get("id").asText() + "/replay",
                Map.of("onlyFailedGroup", false));
        }
        assertEquals(List.of("pay"), queue.drain("g"));
        assertEquals(List.of(), queue.pop("consumerGroup", "others", "where", "transactionId !prefix 'order-'"));
    }

    @Test
    void skipTakesTheNextMatchAndNoOtherMessage() {
        TestQueue queue = new TestQueue();
        List.of("a", "other", "a-poison", "a-last").forEach(id -> queue.push(id, "transactionId", id));
        queue.ack(queue.one("where", "data prefix 'a'"), "completed");
        assertEquals(409, queue.control("skip", "transactionId", "other").status());
        assertEquals(409, queue.control("skip", "transactionId", "a-last").status());
        assertEquals(200, queue.control("skip", "transactionId", "a-poison").status());
        assertEquals(List.of("a-poison"), payloads(queue.deadLetters()));
        assertEquals(List.of("a-last"), queue.drain("g"));
    }

    @Test
    void skipPassesWhatWasReplayedForAnotherGroup() {
        TestQueue queue = new TestQueue();
        queue.push("first");
        queue.ack(queue.one("consumerGroup", "other"), "dlq");
        Http.ofTestServer().post("/api/v1/dlq/" + queue.deadLetters().get(0).get("id").asText() + "/replay",
            Map.of("onlyFailedGroup", true));
        queue.push("poison", "transactionId", "poison");
        queue.ack(queue.one(), "completed");
        assertEquals(200, queue.control("skip", "transactionId", "poison").status());
        assertEquals(List.of("poison"), payloads(queue.deadLetters()));
    }
}
