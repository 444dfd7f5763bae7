package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a handler writes is a step like any other: with the same parts, pauses and lock order. */
@ArquillianTest
@RunAsClient
class HandlerStepIT {
    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String name = Broker.unique("name");

    @Deployment
    static WebArchive war() {
        return LockstepArchive.withHandlers();
    }

    private void switchTo(String which, boolean on) {
        assertEquals(on, broker.http().post("/api/v1/system/kv-timers", Map.of(which, on)).json().get(which + "Enabled").asBoolean());
    }

    @ParameterizedTest
    @CsvSource({"kv, key", "timersSchedule, timer"})
    void aPauseHoldsTheMessageBackAndCostsNoAttempt(String which, String word) {
        ScriptedMessages messages = ScriptedMessages.of(broker, database, "scripted");
        switchTo(which, false);
        try {
            messages.push("insert|" + word + ":" + name + "|completed");
            // more often than a lost connection is forgiven
            ScriptedMessages.await().until(() -> messages.events(0).size() > 10 || messages.events(0).contains("succeeded1"));
            assertEquals(Set.of("abandoned1"), Set.copyOf(messages.events(0)));
        } finally {
            switchTo(which, true);
        }
        assertEquals(List.of("1"), messages.awaitSettled(1).rows(0));
    }

    /** Later messages of a partition are claimed in another way than the first. */
    @Test
    void aHandlerSeesItsOwnJobRunning() {
        ScriptedMessages messages = ScriptedMessages.of(broker, database, "scripted");
        for (int offset = 0; offset < 3; offset++) {
            assertEquals(List.of("RUNNING"), messages.push("status|completed").awaitSettled(offset + 1).rows(offset));
        }
    }

    @Test
    void aHandlerInRegularModeIsNotCalledAgainForAPause() {
        ScriptedMessages messages = ScriptedMessages.of(broker, database, "regular");
        switchTo("timersSchedule", false);
        try {
            messages.push("own|timer:" + name + "|completed");
            ScriptedMessages.await().during(Duration.ofMillis(500))
                .until(() -> messages.rows(0).size() == 1 && messages.events(0).isEmpty());
        } finally {
            switchTo("timersSchedule", true);
        }
        assertEquals(List.of("own"), messages.awaitSettled(1).rows(0));
        assertEquals(1, database.number("select count(*) from lockstep.timer where queue_name = ?", name));
    }

    @ParameterizedTest
    @CsvSource({"scripted, once", "scripted, onceNow", "regular, once"})
    void aLostMarkerCompletesTheMessageWithoutItsWork(String queue, String word) {
        String script = "push:" + name + "|" + word + ":" + name + "|completed";
        ScriptedMessages messages = ScriptedMessages.of(broker, database, queue).push(script).push(script).awaitSettled(2);
        assertEquals(1, broker.drain(name).size());
        assertEquals(List.of(), messages.deadLetters());
        assertTrue(broker.key("worker", name).get("expiresAt").isTextual());
    }

    @ParameterizedTest
    @ValueSource(strings = {"scripted", "regular"})
    void aLostVersionCallsTheHandlerAgain(String queue) {
        broker.commit(new StepRequest().put("worker", name, 5));
        ScriptedMessages messages = ScriptedMessages.of(broker, database, queue).push("push:" + name + "|create:" + name + "|completed");
        ScriptedMessages.await().until(() -> messages.events(0).contains("abandoned1"));
        broker.http().delete("/api/v1/kv/worker/" + name);
        assertEquals(List.of(), messages.awaitSettled(1).deadLetters());
        assertEquals(1, broker.key("worker", name).get("value").asInt());
        assertEquals(1, broker.drain(name).size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"scripted", "regular"})
    void aPositionIsSetWithTheAckOrNotAtAll(String queue) {
        ScriptedMessages messages = ScriptedMessages.of(broker, database, queue).push("position:" + name + "|dead:no").awaitSettled(1);
        assertNull(broker.position(name, queue, messages.partition()));
        messages.push("position:" + name + "|completed").awaitSettled(2);
        assertEquals(7, broker.position(name, queue, messages.partition()));
        broker.http().delete("/api/v1/consumer-groups/" + name);
    }

    @Test
    void aStepThatIsLeftForTheCommitGoesWithTheHandlersOwn() {
        String work = "atCommit:" + name + "|push:" + name;
        ScriptedMessages.of(broker, database, "scripted").push(work + "|throw:x", work + "|completed").awaitSettled(1);
        assertEquals(2, broker.drain(name).size());
    }

    @Test
    void aStepThatWaitsForAHandlersPartitionHoldsNoKey() throws SQLException {
        ScriptedMessages messages = ScriptedMessages.of(broker, database, "scripted");
        long deadlocks = TestDatabase.deadlocksOfTestServer();
        CompletableFuture<Http.Response> step;
        try (Connection gate = database.open()) {
            gate.createStatement().execute("select pg_advisory_lock(3202)");
            messages.push("gate:3202|increment:" + name + "|completed");
            database.awaitWaiting(gate, "");
            step = broker.http().sendAsync("POST", "/api/v1/transaction",
                new StepRequest().increment("worker", name).position("scripted", ScriptedMessages.GROUP, messages.partition(), 1));
            ScriptedMessages.await().until(() -> database.number("select count(*) from pg_locks where not granted") >= 2);
        }
        assertTrue(step.join().json().get("success").asBoolean());
        assertEquals(deadlocks, TestDatabase.deadlocksOfTestServer());
        assertEquals(3, broker.key("worker", name).get("value").asInt());
    }

    @ParameterizedTest
    @ValueSource(strings = {"scripted", "regular"})
    void aDuplicatePushIsSkipped(String queue) {
        ScriptedMessages messages = ScriptedMessages.of(broker, database, queue);
        broker.push(name, "out", messages.place(0), "first");
        assertEquals(List.of(), messages.push("push:" + name + "|completed").awaitSettled(1).deadLetters());
        assertEquals(List.of("first"), broker.drain(name).stream().map(message -> message.get("data").asText()).toList());
    }

    @ParameterizedTest
    @ValueSource(strings = {"scripted", "regular"})
    void aTimerContinuesTheTraceOfTheHandledMessage(String queue) {
        String trace = "00-4bf92f3577b34da6a3ce929d0e0e4736-00f067aa0ba902b7-01";
        ScriptedMessages messages = ScriptedMessages.of(broker, database, queue);
        broker.http().send("POST", "/api/v1/push", Map.of("items", List.of(Broker.item(queue, messages.partition(), name,
            Map.of("attempts", List.of(List.of("timer:" + name, "completed")))))), Map.of("traceparent", trace));

        messages.awaitSettled(1);

        assertEquals(trace, database.text("select trace_context from lockstep.timer where queue_name = ?", name));
    }
}
