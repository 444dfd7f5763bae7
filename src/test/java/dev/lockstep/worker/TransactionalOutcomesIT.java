package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks the business table, the queue, the archive and the dead letters after each outcome of a transactional handler. */
@ArquillianTest
@RunAsClient
class TransactionalOutcomesIT {
    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private ScriptedMessages messages;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.withHandlers();
    }

    @BeforeEach
    void set() {
        messages = ScriptedMessages.of(broker, database, "scripted");
    }

    private void assertLeft(List<String> rows, List<String> archived, List<String> deadLetters, List<String> events) {
        ScriptedMessages.await().untilAsserted(() -> assertEquals(events, messages.events(0)));
        assertEquals(rows, messages.rows(0));
        assertEquals(archived, messages.archived());
        assertEquals(deadLetters, messages.deadLetters());
        assertEquals("free 0", messages.cursor());
    }

    @Test
    void completedCommitsTheWorkAndSettlesTheMessage() {
        messages.push("insert|completed").awaitSettled(1);
        assertLeft(List.of("1"), List.of(), List.of(), List.of("succeeded1"));
    }

    @Test
    void archivedCommitsTheWorkAndACopyOfTheMessage() {
        messages.push("insert|archived").awaitSettled(1);
        assertLeft(List.of("1"), List.of("0 workers"), List.of(), List.of("succeeded1"));
    }

    @Test
    void retryRollsBackTheWorkAndDeliversAgainAfterTheDelay() {
        messages.push("insert|retry:700", "insert|completed").awaitSettled(1);
        assertLeft(List.of("2"), List.of(), List.of(), List.of("retried1", "succeeded2"));
        assertEquals("t", messages.number("select h.at - m.created_at >= interval '700 milliseconds' from lockstep.message m join lockstep.partition p"
            + " on p.id = m.partition_id, handled h where p.name = ? and h.place = ?", messages.partition(), messages.place(0)));
    }

    @Test
    void deadLettersAMessageAfterItsLastRetry() {
        messages.push("insert|retry:0").awaitSettled(1);
        assertLeft(List.of(), List.of(), List.of("0 the handler asked for another attempt 3"),
            List.of("retried1", "retried2", "retried3", "dead_lettered4"));
    }

    @Test
    void measuresTheLongestDelayByTheDatabasesClock() {
        messages.push("insert|retry:9007199254740");
        ScriptedMessages.await().until(() -> messages.events(0).equals(List.of("retried1")));
        assertTrue(messages.number("select abs(extract(epoch from c.not_before - clock_timestamp()) - 9007199254.740) < 30 from lockstep.cursor c"
            + " join lockstep.partition p on p.id = c.partition_id where p.name = ?", messages.partition()).startsWith("t"));
    }

    @Test
    void aDelayedAttemptBeginsWhenAnOperatorWantsIt() {
        messages.push("insert|retry:9007199254740", "insert|completed");
        ScriptedMessages.await().until(() -> messages.events(0).equals(List.of("retried1")));
        String path = "/api/v1/resources/partitions/" + messages.number("select id::text from lockstep.partition where name = ?", messages.partition());
        JsonNode group = broker.http().get(path).json().at("/groups/0");
        assertEquals("retrying 1 the handler asked for another attempt", group.get("state").asText() + " " + group.get("attempt") + " "
            + group.at("/lastError/error").asText());
        assertTrue(group.get("nextAttemptAt").asText().compareTo("2200") > 0, group::toString);

        assertTrue(broker.http().post(path + "/retry", Map.of("consumerGroup", ScriptedMessages.GROUP)).json().get("wasDelayed").asBoolean());

        messages.awaitSettled(1);
        assertLeft(List.of("2"), List.of(), List.of(), List.of("retried1", "succeeded2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"delayedProcessing", "windowBuffer"})
    void theQueuesOptionsDelayTheHandler(String option) {
        messages.push("completed").awaitSettled(1);
        broker.http().post("/api/v1/configure", Map.of("queue", "scripted", "options", Map.of(option, 2)));
        try {
            messages.push("insert|completed").awaitSettled(2);
        } finally {
            broker.http().post("/api/v1/configure", Map.of("queue", "scripted", "options", Map.of(option, 0)));
        }
        assertEquals("t", messages.number("select h.at - m.created_at >= interval '2 seconds' from lockstep.message m join lockstep.partition p"
            + " on p.id = m.partition_id, handled h where m.message_offset = 1 and p.name = ? and h.place = ?", messages.partition(),
            messages.place(1)));
    }

    @Test
    void aPauseStopsTheHandler() {
        messages.push("completed").awaitSettled(1);
        String id = broker.http().post("/api/v1/pauses", Map.of("queue", "scripted", "consumerGroup", ScriptedMessages.GROUP, "partition",
            messages.partition())).json().get("id").asText();
        messages.push("insert|completed");
        ScriptedMessages.of(broker, database, "scripted").push("completed").awaitSettled(1);
        assertEquals(Long.valueOf(1), broker.position(ScriptedMessages.GROUP, "scripted", messages.partition()));

        broker.http().delete("/api/v1/pauses/" + id);

        messages.awaitSettled(2);
        assertEquals(List.of("1"), messages.rows(1));
    }

    @Test
    void theHandlerPassesAMessageThatIsReplayedForAnotherGroup() {
        messages.push("completed").awaitSettled(1);
        Map<String, String> place = Map.of("queue", "scripted", "consumerGroup", ScriptedMessages.GROUP, "partition", messages.partition());
        String pause = broker.http().post("/api/v1/pauses", place).json().get("id").asText();
        messages.push("insert|completed");
        String other = Broker.unique("other");
        broker.ack(broker.http().get("/api/v1/pop/queue/scripted/partition/" + messages.partition() + "?subscriptionMode=all&batch=1&consumerGroup=" + other)
            .json().at("/messages/0"), "dlq");
        String letter = broker.http().get("/api/v1/dlq?consumerGroup=" + other).json().at("/messages/0/id").asText();
        assertEquals(200, broker.http().post("/api/v1/dlq/" + letter + "/replay", Map.of("onlyFailedGroup", true)).status());

        broker.http().delete("/api/v1/pauses/" + pause);

        ScriptedMessages.await().untilAsserted(() -> assertEquals(3, broker.position(ScriptedMessages.GROUP, "scripted", messages.partition())));
        assertEquals(List.of("1"), messages.rows(1));
        assertEquals(List.of("succeeded1"), messages.events(0));
    }

    @Test
    void theListOfWorkersShowsWhatAHandlerDoes() throws SQLException {
        messages.push("dead:no such customer").push("completed").awaitSettled(2);
        String partition = messages.number("select id::text from lockstep.partition where name = ?", messages.partition());
        try (Connection gate = database.open()) {
            gate.createStatement().execute("select pg_advisory_lock(78)");
            messages.push("gate:78|completed");
            ScriptedMessages.await().untilAsserted(() -> assertEquals(messages.partition() + "-2 1",
                worker().at("/messages/0/transactionId").asText() + " " + worker().get("running")));
            assertEquals("transactional 8 true " + messages.partition() + "-0 no such customer 1", worker().get("mode").asText() + " "
                + worker().get("concurrency") + " " + worker().get("started") + " " + worker().at("/lastFailure/transactionId").asText() + " "
                + worker().at("/lastFailure/error").asText() + " " + worker().at("/lastFailure/attempt"));

            Http.Response skip = broker.http().post("/api/v1/resources/partitions/" + partition + "/skip", Map.of("consumerGroup",
                ScriptedMessages.GROUP, "transactionId", messages.partition() + "-2"));
            assertEquals("409 a handler works on the next message in its transaction", skip.status() + " " + skip.json().get("error").asText());
        }
        messages.awaitSettled(3);
    }

    private JsonNode worker() {
        for (JsonNode worker : broker.http().get("/api/v1/workers").json().get("workers")) {
            if (worker.get("handler").asText().endsWith(".ScriptedHandler")) {
                return worker;
            }
        }
        throw new AssertionError("the handler is not listed");
    }

    @Test
    void aDeadLetterShowsWhereTheHandlerFailed() {
        messages.push("insert|hopeless:h").awaitSettled(1);
        String partition = messages.number("select id::text from lockstep.partition where name = ?", messages.partition());
        String detail = broker.http().get("/api/v1/messages/" + partition + "/" + messages.partition() + "-0").json().get("errorDetail").asText();
        assertTrue(detail.startsWith("at dev.lockstep.worker.scripted."), detail);
    }

    @Test
    void deadLetterRollsBackTheWorkAndRecordsTheReason() {
        messages.push("insert|dead:no such customer", "insert|completed").push("insert|completed").awaitSettled(2);
        assertLeft(List.of(), List.of(), List.of("0 no such customer 0"), List.of("dead_lettered1"));
        assertEquals(List.of("1"), messages.rows(1));
    }

    @Test
    void abandonRollsBackEverythingAndCountsNoAttempt() {
        messages.push("insert|gate:77|abandon:not now");
        ScriptedMessages.await().until(() -> messages.events(0).size() >= 3);
        assertEquals(List.of("abandoned1"), messages.events(0).stream().distinct().toList());
        assertEquals(List.of(), messages.rows(0));
        assertEquals("free 0", messages.cursor());
        assertEquals(Long.valueOf(0), broker.position(ScriptedMessages.GROUP, "scripted", messages.partition()));
        messages.discard();
    }

    @Test
    void countsAnErrorAsAFailure() {
        messages.push("insert|error:deep", "insert|null", "insert|completed").awaitSettled(1);
        assertLeft(List.of("3"), List.of(), List.of(), List.of("failed1", "retried1", "failed2", "retried2", "succeeded3"));
    }

    @Test
    void deadLettersPermanentFailuresAtOnce() {
        for (String hopeless : List.of("hopeless:h", "listed:l", "classified:c")) {
            set();
            messages.push("insert|" + hopeless, "insert|completed").awaitSettled(1);
            assertEquals(1, messages.deadLetters().size(), hopeless);
            assertEquals(List.of(), messages.rows(0), hopeless);
            ScriptedMessages.await().until(() -> messages.events(0).equals(List.of("failed1", "dead_lettered1")));
        }
    }

    @Test
    void deadLettersAMessageWithAnInvalidDelayOnce() {
        for (String delay : List.of("-1", "9007199254741")) {
            set();
            messages.push("insert|invalid:" + delay).awaitSettled(1);
            assertEquals(1, messages.deadLetters().size());
            assertTrue(messages.deadLetters().get(0).contains("worker_retry"), messages.deadLetters().get(0));
            assertEquals(List.of(), messages.rows(0));
            ScriptedMessages.await().until(() -> messages.events(0).equals(List.of("failed1", "dead_lettered1")));
        }
    }

    @Test
    void countsASwallowedDatabaseErrorAsAFailure() {
        messages.push("insert|swallow:select 1/0|completed", "insert|completed").awaitSettled(1);
        assertLeft(List.of("2"), List.of(), List.of(), List.of("failed1", "retried1", "succeeded2"));
    }

    @Test
    void countsAFailedWriteAtTheCommitAsAFailure() {
        messages.push("jpa|completed").push("insert|jpa:" + messages.place(0) + "|completed", "insert|completed").awaitSettled(2);
        ScriptedMessages.await().until(() -> messages.events(1).equals(List.of("failed1", "retried1", "succeeded2")));
        assertEquals(List.of("2"), messages.rows(1));
        assertEquals(List.of("1"), messages.jpaRows(0));
    }

    @Test
    void commitsPushesKeysAndTimersWithTheWork() {
        String out = Broker.unique("out");
        String key = Broker.unique("key");
        String words = "push:" + out + "|timer:" + out + "|key:" + key + "|jdbc|";
        messages.push(words + "retry:0", words + "throw:x", words + "completed").awaitSettled(1);
        assertEquals(List.of("jdbc"), messages.rows(0));
        assertEquals(1, broker.drain(out).size());
        assertEquals("3", broker.key("worker", key).get("value").asText());
        assertEquals("1", messages.number("select count(*)::text from lockstep.timer where queue_name = ?", out));
    }

    @Test
    void incrementsANumberAndFailsForAnythingElse() {
        String key = Broker.unique("key");
        String text = Broker.unique("text");
        broker.http().put("/api/v1/kv/worker/" + text, Map.of("value", "two", "forever", true));
        messages.push("increment:" + key + "|throw:x", "increment:" + key + "|increment:" + key + "|completed")
            .push("increment:" + text + "|completed", "completed").awaitSettled(2);
        assertEquals("4 4", broker.key("worker", key).get("value") + " " + broker.key("worker", key + "-sum").get("value"));
        assertEquals("two", broker.key("worker", text).get("value").asText());
        ScriptedMessages.await().untilAsserted(() -> assertEquals(List.of("failed1", "retried1", "succeeded2"), messages.events(1)));
    }
}
