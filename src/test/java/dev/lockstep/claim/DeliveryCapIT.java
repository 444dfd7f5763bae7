package dev.lockstep.claim;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Leases;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.StepRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Messages whose consumers never answer, on queues with maxDeliveries. */
@ArquillianTest
@RunAsClient
class DeliveryCapIT {
    private static final String POP = "consumerGroup=g&subscriptionMode=all&leaseSeconds=600&wait=true&timeout=30000&batch=";

    private final Broker broker = Broker.ofTestServer();
    private final String queue = Broker.unique("capped");

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private void prepare(int maxDeliveries, int messages) {
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("maxDeliveries", maxDeliveries)));
        broker.push(IntStream.range(0, messages).mapToObj(i -> Broker.item(queue, "p", "m" + i, i)).toList());
    }

    private List<JsonNode> pop(int batch) {
        return Broker.messages(broker.pop(queue, POP + batch));
    }

    private static List<String> names(List<JsonNode> messages) {
        return messages.stream().map(message -> message.get("transactionId").textValue()).toList();
    }

    private List<String> deadLetters() {
        List<String> dead = new ArrayList<>();
        broker.http().get("/api/v1/dlq?queue=" + queue).json().get("messages").forEach(one ->
            dead.add(one.get("transactionId").textValue() + " " + one.get("retryCount") + " " + one.get("errorMessage").textValue()));
        return dead;
    }

    private JsonNode group(JsonNode message) {
        return broker.http().get("/api/v1/resources/partitions/" + message.get("partitionId").textValue()).json().at("/groups/0");
    }

    @Test
    void aMessageWithoutAnyAckBecomesADeadLetterAtTheLimitAndNotBefore() {
        prepare(2, 2);
        pop(1);
        Leases.end(queue);
        JsonNode again = pop(1).get(0);
        assertEquals("m0", again.get("transactionId").textValue());
        assertEquals("1 of 2", group(again).get("expired") + " of " + group(again).get("maxDeliveries"));
        assertEquals(List.of(), deadLetters());

        Leases.end(queue);
        JsonNode next = pop(1).get(0);
        assertEquals("m1", next.get("transactionId").textValue());
        assertEquals(List.of("m0 1 Deliveries without an ack: 2. The consumer crashed, or its lease expired"), deadLetters());
        assertEquals(0, group(next).get("expired").intValue());
        assertTrue(broker.ack(next, "completed").json().at("/0/success").booleanValue());
        assertEquals(2, broker.position("g", queue, "p"));
    }

    @Test
    void aTakeGetsTheMessageBehindOneThatItGivesUp() {
        prepare(1, 2);
        Map<String, Object> take = Map.of("queue", queue, "partition", "p", "offsets", List.of(0, 1), "leaseSeconds", 600);
        assertEquals(List.of("m0"), names(Broker.messages(broker.http().post("/api/v1/pull/take", take))));
        Leases.end(queue);

        assertEquals(List.of("m1"), names(Broker.messages(broker.http().post("/api/v1/pull/take", take))));
        assertEquals(1, deadLetters().size());
    }

    /** One transaction passes about a thousand of them. */
    @Test
    void aTakeGetsTheMessageBehindManyThatHaveExpired() {
        broker.push(IntStream.range(0, 2100)
            .mapToObj(i -> Map.<String, Object>of("queue", queue, "partition", "p", "payload", i, "ttlMs", 1)).toList());
        prepare(1, 1);

        assertEquals(List.of("m0"), names(Broker.messages(broker.http().post("/api/v1/pull/take",
            Map.of("queue", queue, "partition", "p", "offsets", List.of(2100), "leaseSeconds", 600)))));
    }

    @Test
    void failuresAndRetriesDoNotCount() {
        prepare(1, 1);
        for (String status : List.of("retry", "failed", "retry", "failed")) {
            broker.ack(pop(1).get(0), status);
        }
        assertEquals(List.of("m0"), names(pop(1)));
        assertEquals(List.of(), deadLetters());
    }

    @Test
    void noMessageOfABatchIsToBlame() {
        prepare(1, 4);
        assertEquals(4, pop(10).size());
        Leases.end(queue);
        for (int i = 0; i < 4; i++) {
            List<JsonNode> alone = pop(10);
            assertEquals(List.of("m" + i), names(alone));
            broker.ack(alone.get(0), "completed");
        }
        assertEquals(List.of(), deadLetters());
    }

    @Test
    void noMessageOfALeaseOfSeveralPartitionsIsToBlame() {
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("maxDeliveries", 1)));
        broker.push(Stream.of("a", "poison", "c").map(name -> Broker.item(queue, name, name, 0)).toList());
        assertEquals(3, Broker.messages(broker.pop(queue, POP + "10&partitions=5")).size());

        List<String> delivered = new ArrayList<>();
        Leases.end(queue);
        Awaitility.await().pollInSameThread().until(() -> {
            if (delivered.size() == 3) {
                Leases.end(queue);
            }
            List<JsonNode> alone = Broker.messages(broker.pop(queue, "consumerGroup=g&leaseSeconds=600&batch=10&partitions=5"));
            assertTrue(alone.size() <= 1, alone.toString());
            delivered.addAll(names(alone));
            alone.stream().filter(one -> !one.get("partition").asText().equals("poison")).forEach(one -> broker.ack(one, "completed"));
            return !deadLetters().isEmpty();
        });

        assertEquals(List.of("a", "c", "poison"), delivered.stream().sorted().toList());
        assertEquals(List.of("poison 0 Deliveries without an ack: 1. The consumer crashed, or its lease expired"), deadLetters());
    }

    @Test
    void aGroupThatIsMovedBackBeginsAnew() {
        prepare(2, 4);
        for (Runnable moveBack : List.<Runnable>of(
            () -> broker.http().post("/api/v1/consumer-groups/g/queues/" + queue + "/seek", Map.of("timestamp", "2000-01-01T00:00:00Z")),
            () -> broker.commit(new StepRequest().position(queue, "g", "p", 0)))) {
            pop(4);
            Leases.end(queue);
            assertEquals(List.of("m0"), names(pop(4)));
            moveBack.run();
            JsonNode first = pop(1).get(0);
            assertEquals("m0", first.get("transactionId").textValue());
            broker.ack(first, "completed");
            assertEquals(List.of("m1", "m2", "m3"), names(pop(4)));
            moveBack.run();
        }
        assertEquals(List.of(), deadLetters());
    }

    @Test
    void thePopOfAStepGivesUpTheMessageToo() {
        prepare(1, 2);
        JsonNode first = pop(1).get(0);
        broker.push(queue, "other", "o", 0);
        JsonNode other = pop(1).get(0);
        assertEquals("o", other.get("transactionId").textValue());
        Leases.end(queue);
        List<String> popped = new ArrayList<>();
        Map<String, Object> step = Map.of("pop", Map.of("queue", queue, "partition", "p", "consumerGroup", "g"),
            "kv", List.of(Map.of("op", "put", "ns", queue, "key", "k", "value", 1, "ttlSeconds", 60)));
        Awaitility.await().until(() -> {
            JsonNode answer = broker.http().post("/api/v1/transaction", step).json();
            answer.at("/pop/messages").forEach(message -> popped.add(message.get("transactionId").textValue()));
            return !popped.isEmpty();
        });
        assertEquals(List.of("m1"), popped);
        assertEquals(1, deadLetters().size());
        assertEquals("m0", first.get("transactionId").textValue());
    }

    @Test
    void theMessageIsDroppedIfTheQueueKeepsNoDeadLetters() {
        prepare(1, 2);
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("deadLetterQueue", false)));
        pop(1);
        Leases.end(queue);
        assertEquals(List.of("m1"), names(pop(1)));
        assertEquals(List.of(), deadLetters());
    }
}
