package dev.lockstep.pop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.relay.AimedCommit;
import dev.lockstep.testing.relay.Fate;
import dev.lockstep.testing.relay.RelayedServer;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;

/** A new queue of the {@link RelayedServer}, read by the default group. A delivery that counts makes its message a dead letter. */
final class RelayedQueue {
    final Broker broker = new Broker(RelayedServer.server().http());
    final String name = Broker.unique("relayed");
    /** The relay recognizes the message's claim by this payload. */
    final String payload = Broker.unique("payload");

    RelayedQueue(boolean isOrdered) {
        this(Map.of("ordered", isOrdered));
    }

    RelayedQueue(Map<String, Object> options) {
        Map<String, Object> all = new HashMap<>(options);
        all.putAll(Map.of("maxDeliveries", 1, "leaseTime", 300));
        assertEquals(200, broker.http().post("/api/v1/configure", Map.of("queue", name, "options", all)).status());
    }

    RelayedQueue withCursor() {
        push("creates the cursor");
        assertEquals(1, Broker.messages(broker.pop(name, "autoAck=true")).size());
        return this;
    }

    RelayedQueue push() {
        return push(payload);
    }

    RelayedQueue push(String text) {
        assertEquals(201, broker.push(name, "Default", text, text).status());
        return this;
    }

    AimedCommit aimAtClaim(Fate fate) {
        return RelayedServer.relay().aim(fate, payload, "lease_acquired_at");
    }

    /** Aims at the transaction that undoes a delivery. */
    AimedCommit aimAtRelease(Fate fate) {
        return RelayedServer.relay().aim(fate, "attempt_count - 1");
    }

    Map<String, Object> stepWithPop() {
        return Map.of("kv", List.of(Map.of("op", "incr", "ns", "steps", "key", name, "delta", 1, "forever", true)),
            "pop", Map.of("queue", name));
    }

    /** Returns once the pop waits. */
    CompletableFuture<Response> park(String query) {
        CompletableFuture<Response> pop = broker.popAsync(name, "wait=true&" + query);
        awaitParked();
        return pop;
    }

    void awaitParked() {
        Awaitility.await("the pop to wait").pollInterval(Duration.ofMillis(10)).until(() -> broker.waitingPops(name) == 1);
    }

    void assertComesAsNew() {
        assertIsFirstDelivery(broker.pop(name, "wait=true&timeout=15000"));
    }

    void assertIsFirstDelivery(Response pop) {
        List<JsonNode> messages = Broker.messages(pop);
        assertEquals(List.of(payload), messages.stream().map(message -> message.get("data").asText()).toList());
        assertEquals(1, messages.get(0).get("deliveryAttempt").asInt());
    }

    /** Releases take turns, so afterwards the node has also tried the earlier ones. */
    static void assertALaterLeaseIsReleased() {
        RelayedQueue other = new RelayedQueue(true).push();
        try (AimedCommit commit = other.aimAtClaim(Fate.ANSWER_LOST)) {
            assertOutcomeUnknown(other.broker.pop(other.name, ""));
            commit.awaitCaught();
        }
        other.assertComesAsNew();
    }

    static void assertOutcomeUnknown(Response response) {
        assertEquals(503, response.status(), response.text());
        assertEquals("outcome_unknown", response.json().path("code").asText(response.json().path("reason").asText()), response.text());
    }

    static Response await(CompletableFuture<Response> response) {
        return response.orTimeout(60, TimeUnit.SECONDS).join();
    }
}
