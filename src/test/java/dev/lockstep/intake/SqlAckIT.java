package dev.lockstep.intake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTimeout;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Race;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestQueue;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The function {@code ack}, and what other calls do while its transaction is open. */
@ArquillianTest
@RunAsClient
class SqlAckIT extends SqlCase {
    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    private static TestQueue queueOf(boolean ordered, String... payloads) {
        TestQueue queue = new TestQueue("ordered", ordered);
        queue.pushAll(List.of(payloads));
        return queue;
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anAckCommitsOnceOrNotAtAll(boolean ordered) {
        TestQueue queue = queueOf(ordered, "a");
        JsonNode message = queue.one();
        sql.ack(message).rollback();
        assertEquals(1, queue.depth("g"));

        List<String> states = Race.of(6, caller -> {
            try (SqlSession own = SqlSession.open()) {
                String state = own.tryAck(message);
                own.commit();
                return state;
            }
        });

        assertEquals(List.of(SqlSession.OK, "LK002", "LK002", "LK002", "LK002", "LK002"), states.stream().sorted().toList());
        assertEquals(0, queue.depth("g"));
        assertTrue(queue.ack(message, "completed"), "a repetition over HTTP");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void anExpiredOrLostLeaseIsRefused(boolean ordered) {
        TestQueue queue = queueOf(ordered, "a");
        JsonNode first = queue.one();
        queue.age(Duration.ofHours(1));
        assertEquals("LK002", sql.tryAck(first));
        JsonNode second = queue.one();
        assertEquals("LK002", sql.tryAck(first));
        queue.seekToStart("g");
        assertEquals("LK002", sql.tryAck(second));
        assertEquals(1, queue.depth("g"));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void theLockKeepsTheMessageAfterItsLeaseHasEnded(boolean ordered) {
        TestQueue queue = queueOf(ordered, "a");
        ackAndOutlastLease("select lockstep.ack(?)", queue.one());
        queue.push("b");
        assertEquals(ordered ? List.of() : List.of("b"), queue.drain("g"));
        sql.commit();
        assertEquals(ordered ? List.of("b") : List.of(), queue.drain("g"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"select lockstep.ack(?)", "savepoint s; select lockstep.ack(?); release s"})
    void theLockKeepsTheRestOfAnOrderedLeaseUntilTheCommit(String firstAck) {
        TestQueue queue = queueOf(true, "a", "b", "c");
        List<JsonNode> batch = queue.pop("batch", 3);
        ackAndOutlastLease(firstAck, batch.get(0));

        assertEquals(SqlSession.OK, sql.tryAck(batch.get(1)));
        assertEquals("LK002", sql.commit().tryAck(batch.get(2)));
        assertEquals(1, queue.depth("g"));
    }

    @Test
    void anOrderedLeaseIsAckedInOrder() {
        List<JsonNode> batch = queueOf(true, "a", "b", "c").pop("batch", 3);
        assertEquals("LK004", sql.tryAck(batch.get(1)));
        assertEquals("LK004", sql.ack(batch.get(0)).tryAck(batch.get(2)));
        sql.ack(batch.get(0)).commit().ack(batch.get(1)).ack(batch.get(2)).commit();

        assertEquals("LK002", sql.tryAck(batch.get(2)));
    }

    /** After each ack of a batch, the group's rows are those that an ack over HTTP leaves. */
    @ParameterizedTest
    @CsvSource({"true, batch, 5", "false, batch, 5", "true, conflation, true", "true, where, data.wanted = true",
        "false, where, data.wanted = true"})
    void itWritesWhatAnAckOverHttpDoes(boolean ordered, String parameter, String value) {
        List<TestQueue> queues = List.of(new TestQueue("ordered", ordered), new TestQueue("ordered", ordered));
        List<List<JsonNode>> batches = queues.stream().map(queue -> {
            queue.pushAll(IntStream.range(0, 12).mapToObj(n -> Map.of("wanted", n % 4 == 1 || n == 2)).toList());
            assertTrue(queue.ack(queue.pop("batch", 5, parameter, value).get(0), "failed"));
            queue.age(Duration.ofHours(1));
            return queue.pop("batch", 5, parameter, value);
        }).toList();
        assertFalse(batches.get(0).isEmpty());

        for (int i = 0; i < batches.get(0).size(); i++) {
            assertTrue(queues.get(0).ack(batches.get(0).get(i), "completed"));
            sql.ack(batches.get(1).get(i)).commit();
            assertEquals(rows(batches.get(0).get(i)), rows(batches.get(1).get(i)));
        }
    }

    @ParameterizedTest
    @CsvSource({"true, batch, 5", "false, batch, 5", "true, where, data.wanted = true"})
    void anArrayOfReceiptsDoesWhatSingleAcksDoInOneRow(boolean ordered, String parameter, String value) {
        List<List<JsonNode>> batches = Stream.generate(() -> new TestQueue("ordered", ordered)).limit(2).map(queue -> {
            queue.pushAll(IntStream.range(0, 12).mapToObj(n -> Map.of("wanted", n % 4 == 1 || n == 2)).toList());
            return queue.pop("batch", 4, parameter, value);
        }).toList();

        for (int first : List.of(0, 2)) {
            batches.get(0).subList(first, first + 2).forEach(message -> sql.ack(message).commit());
            assertEquals(SqlSession.OK, tryAll(batches.get(1).subList(first, first + 2)));
            sql.run("select 1 / (array_agg(acks) = '{2}')::int from lockstep.intake where writer = pg_current_xact_id()").commit();
            assertEquals(rows(batches.get(0).get(0)), rows(batches.get(1).get(0)));
        }
    }

    @Test
    void anArrayOfReceiptsIsAckedWhollyOrNotAtAll() {
        TestQueue log = queueOf(true, "a", "b");
        TestQueue jobs = queueOf(false, "a", "b");
        List<JsonNode> ordered = log.pop("batch", 2);
        List<JsonNode> open = jobs.pop("batch", 2, "consumerGroup", "\"{a,b}\\");

        assertEquals("LK004", tryAll(List.of(open.get(0), ordered.get(1), ordered.get(0))));
        assertEquals("LK002", tryAll(List.of(ordered.get(0), ordered.get(0))));
        assertEquals("LK002", tryAll(Collections.nCopies(1000, open.get(0))));
        assertEquals("22023", tryAll(Collections.nCopies(1001, open.get(0))));
        Stream.of("{}", "{", "{null}", "{x}").forEach(text -> assertEquals("22023", sql.attempt("select lockstep.ack(?)", text), text));
        assertEquals(SqlSession.OK, tryAll(List.of(ordered.get(0), open.get(1), ordered.get(1), open.get(0))));
        sql.commit();
        assertEquals(0, log.depth("g"));
        assertEquals("LK002", sql.tryAck(open.get(1)));
    }

    private String tryAll(List<JsonNode> messages) {
        Object receipts = messages.stream().map(message -> message.get("receipt").asText()).toArray(String[]::new);
        return sql.attempt("select lockstep.ack(?::text[]::text)", receipts);
    }

    /** All columns. Of instants and tokens only whether they are set. */
    private String rows(JsonNode message) {
        return database.text("""
            select (to_jsonb(c) - array['partition_id', 'changes', 'era'])::text || array(
                select message_offset from lockstep.open_message o where o.partition_id = c.partition_id order by 1)::text
            from lockstep.cursor c where partition_id = ?::bigint""", message.get("partitionId").asText())
            .replaceAll("\"[0-9a-f]{4,8}-[^\"]*\"", "set");
    }

    @Test
    void aLeaseSurvivesWhenItsQueueBecomesAWorkQueue() {
        TestQueue queue = queueOf(true, "a", "b");
        JsonNode first = queue.one();
        assertEquals(200, queue.configure("ordered", false));
        sql.ack(queue.one()).ack(first).commit();

        assertEquals(0, queue.depth("g"));
    }

    @Test
    void theFunctionsDoNotReachOtherTenants() {
        TestQueue queue = queueOf(true, "a");
        JsonNode message = queue.one();
        String move = "update lockstep.queue set tenant = gen_random_uuid() where name = ?";

        assertEquals("LK002", sql.run(move, queue.name()).tryAck(message));
        assertEquals("42704", sql.run(move, queue.name()).tryPush(queue.name(), "1", null, null, null));
    }

    @Test
    void onlyAWholeReceiptIsTaken() {
        TestQueue queue = queueOf(false, "a", "b");
        assertFalse(queue.one("autoAck", true, "consumerGroup", "auto").has("receipt"));
        JsonNode message = queue.pop("batch", 2, "consumerGroup", "it's.ü.").get(0);
        String receipt = message.get("receipt").asText();

        for (String damaged : Arrays.asList(null, "", message.get("leaseId").asText(), receipt.substring(1), receipt + " ",
                receipt.substring(0, receipt.length() - 1), receipt.replace(".-1.0.", ".-1.1."), '"' + receipt + '"')) {
            assertEquals("22023", sql.attempt("select lockstep.ack(?::text)", damaged), damaged);
        }
        assertEquals(SqlSession.OK, sql.tryAck(message));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailureThatMeetsTheOpenTransactionIsToBeRepeated(boolean ordered) {
        TestQueue queue = queueOf(ordered, "a", "b", "c");
        List<JsonNode> batch = queue.pop("batch", 2);
        JsonNode held = batch.get(0);
        sql.ack(held);

        // a call that waits for the lock would give up after 25 s
        List<Http.Response> answers = assertTimeout(Duration.ofSeconds(20), () -> List.of(broker.ack(held, "failed"),
            broker.http().post("/api/v1/pull/release", Map.of("leaseId", held.get("leaseId"), "consumerGroup", "g", "offsets", List.of(0))),
            broker.http().post("/api/v1/transaction", Map.of("operations", List.of(Map.of("type", "ack", "status", "retry",
                "transactionId", held.get("transactionId"), "partitionId", held.get("partitionId"), "leaseId", held.get("leaseId"),
                "consumerGroup", "g"))))));
        for (Http.Response answer : answers) {
            assertTrue(answer.text().contains("another transaction holds a lock"), answer.text());
        }
        assertEquals(List.of(503, 503, 200), answers.stream().map(Http.Response::status).toList());
        assertEquals("reserved", answers.get(2).json().get("reason").asText());
        if (!ordered) {
            assertTrue(queue.ack(batch.get(1), "dlq"), "another message of the lease");
        }
        sql.rollback();

        assertTrue(queue.ack(held, "dlq"));
    }

    @Test
    void anExtensionGoesAroundTheOpenTransaction() {
        TestQueue queue = new TestQueue();
        queue.push("a", "partition", "a");
        queue.push("b", "partition", "b");
        List<JsonNode> batch = Broker.messages(broker.pop(queue.name(), "consumerGroup=g&subscriptionMode=all&batch=2&partitions=2"));
        sql.ack(batch.get(0));

        assertTrue(broker.http().post("/api/v1/lease/" + batch.get(0).get("leaseId").asText() + "/extend", Map.of("seconds", 7200))
            .json().get("success").asBoolean());
        assertEquals(List.of("f", "t"), batch.stream().map(one -> database.text(
            "select lease_until > now() + interval '1 hour' from lockstep.cursor where partition_id = ?::bigint",
            one.get("partitionId").asText())).toList());
    }

    @Test
    void aLeaseThatWasRenewedAfterTheSnapshotIsAConflict() {
        JsonNode message = queueOf(true, "a").one();
        sql.run("set transaction isolation level repeatable read").run("select 1");
        broker.http().post("/api/v1/lease/" + message.get("leaseId").asText() + "/extend", Map.of("seconds", 7200));

        assertEquals("40001", sql.tryAck(message));
        sql.run("set transaction isolation level serializable").ack(message).commit();
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aWaitingPopGetsWhatTheAckHasFreed(boolean ordered) {
        TestQueue queue = queueOf(ordered, "a", "b");
        queue.configure("maxLeased", ordered ? 0 : 1, "leaseTime", 3600);
        JsonNode first = queue.one();
        CompletableFuture<Http.Response> waiting = broker.popAsync(queue.name(), "consumerGroup=g&wait=true&timeout=25000");
        sql.ack(first).commit();

        assertEquals(List.of("b"), TestQueue.payloads(Broker.messages(waiting.join())));
    }
}
