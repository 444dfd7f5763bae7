package dev.lockstep.ack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.client.ReceivedMessage;
import dev.lockstep.client.Subscription;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Step;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestQueue;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Acks of messages that have the same transactionId in one partition. */
@ArquillianTest
@RunAsClient
class RepeatedIdsIT {
    private final Broker broker = Broker.ofTestServer();
    private final Http http = broker.http();

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private static TestQueue withOneId(boolean ordered, String... payloads) {
        TestQueue queue = new TestQueue("ordered", ordered, "dedupWindowSeconds", 0);
        List.of(payloads).forEach(payload -> queue.push(payload, "transactionId", "t"));
        return queue;
    }

    private static Map<String, Object> ack(JsonNode message, String status) {
        Map<String, Object> ack = new HashMap<>(Map.of("status", status));
        List.of("transactionId", "partitionId", "leaseId").forEach(field -> ack.put(field, message.get(field)));
        return ack;
    }

    private static Map<String, Object> ackAt(JsonNode message, String status, Object offset) {
        Map<String, Object> ack = ack(message, status);
        ack.put("offset", offset);
        return ack;
    }

    private void ackAll(List<Map<String, Object>> acks) {
        JsonNode results = http.post("/api/v1/ack/batch", Map.of("consumerGroup", "g", "acknowledgments", acks)).json();
        assertEquals(acks.size(), results.size());
        results.forEach(result -> assertTrue(result.get("success").asBoolean() && !result.has("warning"), results::toString));
    }

    private Http.Response inStep(Map<String, Object> ack) {
        ack.putAll(Map.of("type", "ack", "consumerGroup", "g"));
        return http.post("/api/v1/transaction", Map.of("operations", List.of(ack)));
    }

    private static void assertOutcome(TestQueue queue, List<String> deadLetters, List<String> deliveredAgain) {
        assertEquals(deadLetters, TestQueue.payloads(queue.deadLetters()));
        queue.age(Duration.ofHours(1));
        assertEquals(deliveredAgain, queue.drain("g"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aStepThatAcksBothCommitsOnce(boolean ordered) {
        TestQueue queue = withOneId(ordered, "first", "second");
        List<JsonNode> popped = queue.pop("batch", 2);
        StepRequest step = new StepRequest().ack(popped.get(0)).ack(popped.get(1));
        assertTrue(broker.commit(step).json().get("success").asBoolean());
        assertEquals("rejected_ack", broker.commit(step).json().path("reason").asText());
        assertOutcome(queue, List.of(), List.of());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theSecondAckMeansTheSecondMessage(boolean ordered) {
        TestQueue queue = withOneId(ordered, "first", "second", "third");
        JsonNode any = queue.pop("batch", 3).get(0);
        ackAll(List.of(ack(any, "completed"), ack(any, "dlq")));
        assertOutcome(queue, List.of("second"), List.of("third"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void acksBeyondTheLastMessageMeanThatOne(boolean ordered) {
        TestQueue queue = withOneId(ordered, "first", "second", "not popped");
        JsonNode any = queue.pop("batch", 2).get(0);
        ackAll(List.of(ack(any, "completed"), ack(any, "completed"), ack(any, "dlq")));
        assertOutcome(queue, List.of("second"), List.of("not popped"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anOffsetNamesItsMessageInAnyOrder(boolean ordered) {
        TestQueue queue = withOneId(ordered, "first", "second", "third");
        JsonNode any = queue.pop("batch", 3).get(0);
        ackAll(List.of(ackAt(any, "dlq", 2), ackAt(any, "completed", 0), ack(any, "completed")));
        assertOutcome(queue, List.of("third"), List.of());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRepeatedAckWithAnOffsetLeavesTheNextMessageAlone(boolean ordered) {
        TestQueue queue = withOneId(ordered, "first", "second");
        JsonNode first = queue.pop("batch", 2).get(0);
        assertTrue(inStep(ackAt(first, "completed", 0)).json().get("success").asBoolean());
        assertTrue(queue.ack(first, "completed", "offset", 0));
        assertTrue(queue.ack(first, "completed", "offset", 0, "leaseId", ""));
        assertFalse(queue.ack(first, "dlq", "offset", 0));
        assertOutcome(queue, List.of(), List.of("second"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWrongOffsetSettlesNothing(boolean ordered) {
        TestQueue queue = withOneId(ordered, "first");
        queue.push("other", "transactionId", "u");
        JsonNode first = queue.pop("batch", 2).get(0);
        for (long offset : List.of(1L, 2L, Long.MAX_VALUE)) {
            assertFalse(queue.ack(first, "completed", "offset", offset));
            assertEquals("rejected_ack", inStep(ackAt(first, "completed", offset)).json().path("reason").asText());
        }
        for (Object offset : List.of(-1, 0.5, "0", 1e19)) {
            assertEquals(400, http.post("/api/v1/ack", ackAt(first, "completed", offset)).status());
            assertEquals(400, inStep(ackAt(first, "completed", offset)).status());
        }
        assertOutcome(queue, List.of(), List.of("first", "other"));
    }

    @Test
    void anOffsetBehindTheLeaseIsRejected() {
        TestQueue queue = withOneId(true, "first", "second");
        assertFalse(queue.ack(queue.one(), "completed", "offset", 1));
        assertOutcome(queue, List.of(), List.of("first", "second"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"completed", "dlq"})
    void theAckOfAConflatingGroupMeansTheNewestMessage(String status) {
        TestQueue queue = withOneId(true, "old", "newest");
        assertEquals(200, http.get("/api/v1/pop/queue/" + queue.name() + "?consumerGroup=g&subscriptionMode=all&conflation=true").status());
        queue.age(Duration.ofHours(1));
        assertTrue(queue.ack(queue.one(), status));
        assertOutcome(queue, status.equals("dlq") ? List.of("newest") : List.of(), List.of());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theJavaClientMayAckInAnyOrder(boolean ordered) {
        TestQueue queue = withOneId(ordered, "first", "second");
        queue.push("other", "transactionId", "u");
        LockstepClient client = new LockstepClient(URI.create("http://localhost:" + Integer.getInteger("test.http.port")));
        List<Ack> acks = client.pop(Subscription.to(queue.name(), "g"), 3, Duration.ofSeconds(30)).stream().map(ReceivedMessage::ack)
            .toList();
        String lease = acks.get(2).leaseId();
        assertEquals(List.of(lease, lease, lease), acks.stream().map(Ack::leaseId).toList());
        assertEquals(Ack.of("u", acks.get(2).partitionId(), "g", lease), acks.get(2));
        client.apply(new Step().ack(acks.get(2)).ack(acks.get(1).lease(null).deadLetter("bad")).ack(acks.get(0)));
        assertOutcome(queue, List.of("second"), List.of());
    }
}
