package dev.lockstep.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Several steps in one request have the results that they would have alone, or are handed back. */
@ArquillianTest
@RunAsClient
class StepBatchRouteIT {
    private static final String BATCH = "/api/v1/transaction/batch";
    private static final String STEP = "/api/v1/transaction";
    private static final String TRACE = "00-0af7651916cd43dd8448eb211c80319c-b7ad6b716920333%d-00";

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String in = Broker.unique("in");
    private final String out = Broker.unique("out");

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @BeforeEach
    void createPartitions() {
        Stream.of("a", "b").forEach(partition -> broker.push(out, partition, "first", 0));
    }

    @Test
    void eachStepHasItsOwnResultsAndItsOwnPop() {
        broker.push(IntStream.range(0, 4).mapToObj(p -> Broker.item(in, "p" + p, "m" + p, p)).toList());
        List<JsonNode> leased = List.of(lease(), lease());

        JsonNode steps = send(leased.stream().map(message -> entry(new StepRequest().ack(message).push(out, "a", id(message), 1)
            .put(out, id(message), 2).timer(out, id(message), 600_000).pop(in, "g"))).toList());

        for (int i = 0; i < 2; i++) {
            JsonNode results = steps.get(i).get("results");
            assertEquals(List.of("ack", "push", "kv", "timer"), results.findValuesAsText("type"));
            assertEquals(id(leased.get(i)), results.get(1).get("transactionId").asText());
            assertEquals(broker.key(out, id(leased.get(i))).get("version"), results.get(2).get("version"));
            assertTrue(broker.ack(steps.get(i).at("/pop/messages/0"), "completed").json().get(0).get("success").asBoolean());
        }
        assertEquals(1, database.number("select count(distinct xmin::text) from lockstep.kv where namespace = ?", out));
    }

    @Test
    void aRefusedStepAffectsNoOther() {
        broker.commit(new StepRequest().gate(out, "gone"));
        broker.push(in, "p", "m", 0);
        JsonNode settled = lease();
        broker.ack(settled, "completed");

        assertEquals(List.of("kv_precondition", "committed", "duplicate", "rejected_ack", "committed"), outcomes(
            push("1").gate(out, "gone"), push("2"), push("3").push(out, "b", "first", 0), push("4").ack(settled), push("5")));
        assertEquals(List.of("2", "5"), stored());
    }

    @Test
    void handsBackWhatABatchCannotApplyWithoutAnErrorOrAWarning() {
        assertEquals(List.of("committed", "alone", "alone", "alone", "alone", "alone", "alone", "alone", "committed"), outcomes(
            push("1").increment(out, "counter"),
            push("conflict").increment(out, "counter"),
            push("1"),
            push("new partition").push(out, "c", null, 0),
            push("large").put(out, "large", "x".repeat(65_536)),
            push("position").position(out, "g", "a", 0),
            Map.of("operations", "invalid"),
            Map.of("operations", List.of(Map.of("type", "push", "queue", out, "partition", "a", "payload", 0, "misspelt", 1))),
            push("2")));
        assertEquals(List.of("1", "2"), stored());
    }

    @Test
    void aLockedPartitionHoldsUpNoOtherStep() throws SQLException {
        try (Connection holder = holding("select from lockstep.partition where name = 'b' and queue_id = (select id from lockstep.queue"
            + " where name = '" + out + "') for no key update")) {
            assertEquals(List.of("alone", "committed"), outcomes(push("1").push(out, "b", null, 0), push("2")));
            holder.rollback();
        }
        assertEquals(List.of("2"), stored());
    }

    @Test
    void aWriteDoesNotPassAnEarlierOneThatWaitsForItsKey() throws Exception {
        broker.commit(new StepRequest().put(out, "k", 0));
        CompletableFuture<Response> earlier;
        try (Connection holder = holding("select from lockstep.kv where namespace = '" + out + "' for no key update")) {
            earlier = broker.http().sendAsync("POST", STEP, new StepRequest().put(out, "k", 1));
            database.awaitWaiting(holder, "");

            assertEquals(List.of("alone", "committed"), outcomes(new StepRequest().put(out, "k", 2), push("1")));
            assertFalse(earlier.isDone());
            holder.rollback();
        }
        assertEquals(200, earlier.get(30, TimeUnit.SECONDS).status());
        assertEquals(1, broker.key(out, "k").get("value").asInt());
    }

    @Test
    void aRepetitionAloneGetsTheFirstResponse() {
        StepRequest step = new StepRequest().increment(out, "counter").push(out, "a", null, "Müller");
        List<Map<String, ?>> entries = List.of(Map.of("step", step, "idempotencyKey", out));
        JsonNode first = send(entries).get(0);

        assertTrue(send(entries).get(0).path("sendAlone").asBoolean());
        Response again = broker.http().send("POST", STEP, step, Map.of("Idempotency-Key", out));

        assertEquals(first, again.json());
        assertEquals("true", again.header("Idempotent-Replayed"));
        assertEquals(1, broker.key(out, "counter").get("value").asInt());
    }

    @Test
    void eachStepKeepsItsTrace() {
        send(List.of(Map.of("step", push("1"), "traceparent", TRACE.formatted(1)), entry(push("2")),
            Map.of("step", push("3"), "traceparent", TRACE.formatted(3))));

        List<JsonNode> messages = broker.drain(out).stream().filter(message -> !id(message).equals("first")).toList();
        assertEquals(TRACE.formatted(1), messages.get(0).path("traceparent").textValue());
        assertNull(messages.get(1).path("traceparent").textValue());
        assertEquals(TRACE.formatted(3), messages.get(2).path("traceparent").textValue());
    }

    @Test
    void refusesHeadersThatAreMeantForOneStep() {
        Map<String, ?> plain = Map.of("steps", List.of(entry(push("1"))));
        Map<String, String> trace = Map.of("traceparent", TRACE.formatted(1));

        assertEquals(400, broker.http().send("POST", BATCH, plain, Map.of("Idempotency-Key", out)).status());
        assertEquals(400, broker.http().send("POST", BATCH, plain, trace).status());
        assertEquals(200, broker.http().send("POST", BATCH,
            Map.of("steps", List.of(Map.of("step", push("2"), "traceparent", TRACE.formatted(2)))), trace).status());
        assertEquals(List.of("2"), stored());
    }

    @Test
    void takes64StepsAndRefuses65() {
        Map<String, ?> one = entry(new StepRequest().push(out, "a", null, 0));

        Response refused = broker.http().post(BATCH, Map.of("steps", Collections.nCopies(65, one)));
        send(Collections.nCopies(64, one));

        assertEquals(400, refused.status());
        assertTrue(refused.text().contains("1 to 64"), refused.text());
        assertEquals(64, stored().size());
    }

    private StepRequest push(String transactionId) {
        return new StepRequest().push(out, "a", transactionId, 0);
    }

    private static Map<String, ?> entry(Object step) {
        return Map.of("step", step);
    }

    private JsonNode send(List<? extends Map<String, ?>> entries) {
        Response response = broker.http().post(BATCH, Map.of("steps", entries));
        assertEquals(200, response.status(), response.text());
        return response.json().get("steps");
    }

    private List<String> outcomes(Object... steps) {
        return send(Stream.of(steps).map(StepBatchRouteIT::entry).toList()).valueStream()
            .map(step -> step.has("sendAlone") ? "alone" : step.get("success").asBoolean() ? "committed" : step.get("reason").asText())
            .toList();
    }

    private JsonNode lease() {
        return Broker.messages(broker.pop(in, "batch=1&consumerGroup=g&subscriptionMode=all")).getFirst();
    }

    private static String id(JsonNode message) {
        return message.get("transactionId").asText();
    }

    private List<String> stored() {
        return broker.drain(out).stream().map(StepBatchRouteIT::id).filter(id -> !id.equals("first")).toList();
    }

    private Connection holding(String lock) throws SQLException {
        Connection holder = database.open();
        holder.setAutoCommit(false);
        try (Statement statement = holder.createStatement()) {
            assertTrue(statement.executeQuery(lock).next());
        }
        return holder;
    }
}
