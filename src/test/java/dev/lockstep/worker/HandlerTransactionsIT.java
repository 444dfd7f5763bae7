package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever a handler does to its transaction, its work and the settlement of its message commit together or not at all. */
@ArquillianTest
@RunAsClient
class HandlerTransactionsIT {
    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private ScriptedMessages scene;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.withHandlers();
    }

    @BeforeEach
    void set() {
        scene = ScriptedMessages.of(broker, database, "scripted");
    }

    private void assertDoneOnceAtTheSecondAttempt() {
        scene.awaitSettled(2);
        ScriptedMessages.await().until(() -> scene.events(0).contains("succeeded2"));
        assertEquals(List.of("failed1", "retried1", "succeeded2"), scene.events(0));
        assertEquals(List.of("2"), scene.rows(0));
        assertEquals(List.of("1"), scene.rows(1));
        assertEquals(List.of(), scene.deadLetters());
        assertEquals("free 0", scene.cursor());
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "insert|rollbackOnly|completed",
        "insert|boundary|completed",
        "insert|boundary|throw:after the boundary",
        "insert|rollbackOnly|retry:0",
        "insert|sql:commit|completed",
        "insert|swallow:commit|completed",
        "insert|swallow:commit|insert|completed",
        "insert|swallow:commit|insert|retry:0",
        "insert|swallow:end; begin|insert|completed",
        "insert|swallow:commit and chain|insert|completed",
        "insert|swallow:prepare transaction 'x'|completed",
        "insert|sql:rollback|completed",
        "insert|sql:rollback|insert|retry:0",
        "insert|sql:rollback|insert|throw:x",
        "insert|sql:release savepoint lockstep_handler|throw:x",
        "insert|sql:rollback to savepoint lockstep_handler|throw:x",
        "insert|userCommit|completed",
        "insert|userRollback|completed",
        "insert|userRollback|userBegin|insert|completed",
        "insert|userRollback|userBegin|throw:x",
        "insert|userBegin|completed"})
    void theWorkIsUndoneAndTheMessageDeliveredAgain(String attempt) {
        scene.push(attempt, "insert|completed").push("insert|completed");
        scene.awaitSettled(2);
        ScriptedMessages.await().until(() -> scene.events(0).contains("succeeded2"));
        assertEquals(List.of("2"), scene.rows(0));
        assertEquals(List.of("1"), scene.rows(1));
        assertTrue(List.of(List.of("failed1", "retried1", "succeeded2"), List.of("retried1", "succeeded2")).contains(scene.events(0)),
            () -> scene.events(0).toString());
        assertEquals(List.of(), scene.deadLetters());
        assertEquals("free 0", scene.cursor());
    }

    /** A later attempt has the general claim, whose guard is a lease without an end. */
    @ParameterizedTest
    @ValueSource(strings = {"sql:commit", "swallow:commit|insert", "sql:rollback",
        "sql:update lockstep.cursor set lease_id = gen_random_uuid() where lease_until = 'infinity'"})
    void theWorkOfALaterAttemptIsUndoneToo(String spoiling) {
        scene.push("retry:0", "insert|" + spoiling + "|completed", "insert|completed").awaitSettled(1);
        assertEquals(List.of("3"), scene.rows(0));
    }

    @ParameterizedTest
    @ValueSource(strings = {"insert|rollbackOnly|dead:spoilt", "insert|swallow:commit|dead:spoilt"})
    void aDeadLetterIsOneThoughTheTransactionIsSpoilt(String attempt) {
        scene.push(attempt).push("insert|completed").awaitSettled(2);
        assertEquals(List.of("0 spoilt 0"), scene.deadLetters());
        assertEquals(List.of(), scene.rows(0));
        assertEquals(List.of("1"), scene.rows(1));
    }

    @ParameterizedTest
    @ValueSource(strings = {"scripted", "regular"})
    void recordsWhatAHandlerDid(String queue) {
        scene = ScriptedMessages.of(broker, database, queue);
        String next = Broker.unique("next");
        broker.http().post("/api/v1/system/steps", Map.of("enabled", true));
        try {
            scene.push("push:" + next + "|completed").awaitSettled(1);
        } finally {
            broker.http().post("/api/v1/system/steps", Map.of("enabled", false));
        }
        JsonNode pushed = Broker.messages(broker.pop(next, "subscriptionMode=all")).get(0);
        JsonNode steps = broker.http().get("/api/v1/steps?partitionId=" + pushed.get("partitionId").textValue() + "&transactionId="
            + pushed.get("transactionId").textValue()).json().get("steps");
        assertEquals(scene.partition() + "-0", steps.at("/0/parts/0/transactionId").textValue());
        assertEquals(next, steps.at("/0/parts/1/queue").textValue());
    }

    @Test
    void commitsASecondTransactionOfAHandlerSeparately() {
        scene.push("insert|own|throw:x", "insert|completed").push("insert|completed");
        assertTrue(scene.awaitSettled(2).rows(0).contains("own"));
        assertEquals(List.of("2", "own"), scene.rows(0));
    }

    /** Whatever an earlier handler has left, and whatever others do meanwhile. */
    @ParameterizedTest
    @ValueSource(strings = {"userCommit", "userRollback|userBegin|jdbc"})
    void connectionsThatAHandlerOpensAreInItsTransaction(String earlier) {
        scene.push(earlier + "|throw:x", "completed").awaitSettled(1);
        List<ScriptedMessages> concurrent = Stream.generate(() -> ScriptedMessages.of(broker, database, "scripted")).limit(8).toList();
        concurrent.forEach(messages -> messages.push("insert|jdbc|throw:x", "insert|jdbc|completed"));
        concurrent.forEach(messages -> assertEquals(List.of("2", "jdbc"), messages.awaitSettled(1).rows(0)));
    }

    @Test
    void rollsBackAHandlerThatTakesTooLong() {
        scene = ScriptedMessages.of(broker, database, "brief");
        scene.push("insert|outlast|completed", "insert|completed").push("insert|completed");
        assertDoneOnceAtTheSecondAttempt();
    }

    @Test
    void refusesAContextAfterItsCall() {
        scene.push("keep|insert|completed").awaitSettled(1);
        scene.push("useKept|insert|completed", "insert|completed").awaitSettled(2);
        ScriptedMessages.await().until(() -> scene.events(1).equals(List.of("failed1", "retried1", "succeeded2")));
    }

    /** The attempt does not count, because the handler is not the cause. The handler waits until the test has seen that. */
    @Test
    void losesOnlyTheAttemptWithALostConnection() {
        String once = Broker.unique("once").replace('-', '_');
        database.execute("create sequence " + once);
        scene.push("insert|own|sql:select case when nextval('" + once + "') < 3 then pg_terminate_backend(pg_backend_pid()) end|completed")
            .push("insert|completed").awaitSettled(2);
        assertEquals(List.of("1", "own", "own", "own"), scene.rows(0));
        ScriptedMessages.await().until(() -> scene.events(0).equals(List.of("abandoned1", "abandoned1", "succeeded1")));
    }

    @Test
    void countsAnExceptionWithoutSqlStateAsAFailure() {
        scene.push("insert|noState|completed", "insert|completed").push("insert|completed");
        assertDoneOnceAtTheSecondAttempt();
    }

    @Test
    void deadLettersAMessageThatAlwaysLosesItsConnection() {
        scene.push("insert|sql:select pg_terminate_backend(pg_backend_pid())|completed").push("insert|completed").awaitSettled(2);
        assertEquals(1, scene.deadLetters().size());
        assertTrue(scene.deadLetters().get(0).contains("10 times in a row"), scene.deadLetters().get(0));
        assertEquals(List.of("1"), scene.rows(1));
    }

    @Test
    void refusesAContextOnAnotherThread() {
        scene.push("insert|otherThread|completed", "insert|completed").push("insert|completed");
        assertDoneOnceAtTheSecondAttempt();
    }

    /** Lockstep's statements, also those of the context, need other settings than the handler's. */
    @Test
    void leavesThePlannerOfTheDatabaseToTheHandler() {
        String seen = "sql:insert into handled (place, word) values ('" + scene.place(0) + "', (" + TestDatabase.PLANNER + "))";
        scene.push(seen + "|key:planned|" + seen + "|sql:set local jit = off|key:planned|" + seen + "|completed").awaitSettled(1);
        String usual = database.text(TestDatabase.PLANNER);
        assertEquals(List.of(usual.replace("auto on", "auto off"), usual, usual), scene.rows(0));
    }

    @Test
    void leavesNothingInTheDatabaseSession() {
        int messages = 20;
        for (int i = 0; i < messages; i++) {
            scene.push("insert|sql:select 1 / length(current_setting('application_name'))"
                + "|sql:create temp table lingering (x int)|sql:set search_path = pg_catalog, public|completed");
        }
        scene.awaitSettled(messages);
        for (int i = 0; i < messages; i++) {
            assertEquals(List.of("1"), scene.rows(i));
        }
    }

    @Test
    void aPopSkipsAPartitionThatAWorkerHolds() throws Exception {
        try (var gate = database.open(); var lock = gate.createStatement()) {
            lock.execute("select pg_advisory_lock(4711)");
            scene.push("insert|gate:4711|completed");
            ScriptedMessages.await().until(() -> database.number("select count(*) from pg_locks where locktype = 'advisory' and not granted") == 1);
            long start = System.nanoTime();
            assertEquals(204, broker.http().get("/api/v1/pop/queue/scripted/partition/" + scene.partition()
                + "?consumerGroup=" + ScriptedMessages.GROUP).status());
            assertTrue(System.nanoTime() - start < 20_000_000_000L);
            ScriptedMessages other = ScriptedMessages.of(broker, database, "scripted");
            assertEquals(List.of("1"), other.push("insert|completed").awaitSettled(1).rows(0));
            lock.execute("select pg_advisory_unlock(4711)");
        }
        assertEquals(List.of("1"), scene.awaitSettled(1).rows(0));
    }
}
