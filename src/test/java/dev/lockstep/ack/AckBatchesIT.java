package dev.lockstep.ack;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.HeldRace;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Race;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Concurrent acks share a transaction, but each has its own result. */
@ArquillianTest
@RunAsClient
class AckBatchesIT {
    private static final int CALLERS = 16;
    private static final String LARGEST_BATCH = """
        select coalesce(max(n), 0) from (
            select count(*) as n
            from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id join lockstep.queue q on q.id = p.queue_id
            where q.name = ? and c.lease_id is null
            group by c.xmin::text) t""";
    private static final String HOLD_CURSOR = """
        select c.partition_id from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id join lockstep.queue q on q.id = p.queue_id
        where q.name = ? and p.name = ? for no key update of c""";

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void concurrentAcksShareACommitAndHaveTheirOwnResults() {
        String queue = queueOfAMessagePerPartition("batched");
        List<JsonNode> messages = lease(queue, "g");

        List<Response> responses = HeldRace.of("cursor", CALLERS, caller -> broker.ack(messages.get(caller), "completed"));

        for (int caller = 0; caller < CALLERS; caller++) {
            JsonNode result = result(responses.get(caller));
            assertEquals(messages.get(caller).get("transactionId"), result.get("transactionId"));
            assertTrue(result.get("success").booleanValue(), result.toString());
            assertTrue(result.get("leaseReleased").booleanValue(), result.toString());
        }
        assertEquals(CALLERS, database.number("""
            select sum(c.total_consumed) from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id join lockstep.queue q on q.id = p.queue_id
            where q.name = ?""", queue));
        assertTrue(database.number(LARGEST_BATCH, queue) > 1);
    }

    @Test
    void aRefusedAckDoesNotAffectTheOthers() {
        Awaitility.await().atMost(60, TimeUnit.SECONDS).until(() -> {
            String queue = queueOfAMessagePerPartition("mixed");
            List<JsonNode> messages = lease(queue, "g");
            String foreignLease = lease(queueOfAMessagePerPartition("else"), "g").get(0).get("leaseId").textValue();

            List<Response> responses = Race.of(CALLERS, caller -> switch (caller % 4) {
                case 0 -> broker.ack(messages.get(caller), "completed");
                case 1 -> ack(messages.get(caller), Map.of("leaseId", foreignLease));
                case 2 -> ack(messages.get(caller), Map.of("transactionId", "unknown"));
                default -> ack(messages.get(caller), Map.of("partitionId", caller % 8 == 3 ? "999999999999" : "p"));
            });

            for (int caller = 0; caller < CALLERS; caller += 4) {
                assertTrue(result(responses.get(caller)).get("success").booleanValue());
                refused("invalid or expired lease", responses.get(caller + 1));
                refused("transaction is unresolvable, already committed, or acknowledgment is stale", responses.get(caller + 2));
                refused(caller % 8 == 0 ? "no partition 999999999999" : "partitionId is not a partition id", responses.get(caller + 3));
            }
            assertEquals(CALLERS * 3 / 4, database.number("""
                select count(*) from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id join lockstep.queue q on q.id = p.queue_id
                where q.name = ? and c.lease_id is not null and c.committed = -1""", queue));
            return database.number(LARGEST_BATCH, queue) > 1;
        });
    }

    @Test
    void aFailedAckDeadLettersOnlyItsMessage() {
        String queue = queueOfAMessagePerPartition("failing");
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("retryLimit", 0)));
        List<JsonNode> messages = lease(queue, "g");

        List<Response> responses = HeldRace.of("cursor", CALLERS, caller -> caller % 2 == 0 ? broker.ack(messages.get(caller), "completed")
            : ack(messages.get(caller), Map.of("status", "failed", "error", "error of m" + caller)));

        for (int caller = 0; caller < CALLERS; caller++) {
            assertEquals(caller % 2 == 1, result(responses.get(caller)).get("dlq").booleanValue());
        }
        assertEquals(CALLERS / 2, database.number("""
            select count(*) from lockstep.dead_letter d join lockstep.queue q on q.id = d.queue_id
            where q.name = ? and d.error = 'error of ' || d.transaction_id""", queue));
        assertEquals(CALLERS / 2, database.number("""
            select count(*) from lockstep.dead_letter d join lockstep.queue q on q.id = d.queue_id where q.name = ?""", queue));
        assertTrue(database.number(LARGEST_BATCH, queue) > 1);
    }

    @Test
    void groupsHaveTheirOwnDeadLetters() {
        String queue = queueOfAMessagePerPartition("two-groups");
        List<JsonNode> failing = lease(queue, "failing");
        List<JsonNode> completing = lease(queue, "completing");

        for (boolean again : new boolean[] {false, true}) {
            List<Response> responses = Race.of(2 * CALLERS, caller -> caller < CALLERS ? broker.ack(failing.get(caller), "dlq")
                : broker.ack(completing.get(caller - CALLERS), again ? "dlq" : "completed"));

            for (int caller = 0; caller < CALLERS; caller++) {
                assertTrue(result(responses.get(caller)).get("dlq").booleanValue());
                assertEquals(!again, result(responses.get(CALLERS + caller)).get("success").booleanValue());
            }
        }
        assertEquals(List.of("failing"), database.texts("""
            select distinct d.consumer_group from lockstep.dead_letter d join lockstep.queue q on q.id = d.queue_id where q.name = ?""", queue));
    }

    @Test
    void acksOfOneCursorAreAppliedOneAfterTheOther() {
        String queue = Broker.unique("one-cursor");
        broker.push(IntStream.range(0, CALLERS).mapToObj(m -> Broker.item(queue, "p", "m" + m, m)).toList());
        List<JsonNode> messages = Broker.messages(broker.pop(queue, "consumerGroup=g&subscriptionMode=all&batch=" + CALLERS));

        Race.of(CALLERS, caller -> broker.ack(messages.get(caller), "completed"))
            .forEach(response -> assertTrue(result(response).get("success").booleanValue(), response.text()));

        assertEquals(CALLERS, broker.position("g", queue, "p"));
    }

    @Test
    void anAckOfALockedCursorDelaysNoOther() throws Exception {
        String queue = queueOfAMessagePerPartition("held");
        List<JsonNode> messages = lease(queue, "g");
        CompletableFuture<Response> waiting;
        try (Connection holder = database.open()) {
            holder.setAutoCommit(false);
            hold(holder, queue, "p0");
            waiting = CompletableFuture.supplyAsync(() -> broker.ack(messages.get(0), "completed"));
            Awaitility.await().atMost(30, TimeUnit.SECONDS)
                .until(() -> database.number("select count(*) from pg_locks where not granted and locktype = 'transactionid'") > 0);

            Race.of(CALLERS - 1, caller -> broker.ack(messages.get(caller + 1), "completed"))
                .forEach(response -> assertTrue(result(response).get("success").booleanValue(), response.text()));

            assertFalse(waiting.isDone());
            holder.rollback();
        }
        assertTrue(result(waiting.get(30, TimeUnit.SECONDS)).get("success").booleanValue());
    }

    private String queueOfAMessagePerPartition(String name) {
        String queue = Broker.unique(name);
        broker.push(IntStream.range(0, CALLERS).mapToObj(m -> Broker.item(queue, "p" + m, "m" + m, m)).toList());
        return queue;
    }

    /** One message of each partition, each under its own lease. */
    private List<JsonNode> lease(String queue, String group) {
        List<JsonNode> all = new ArrayList<>();
        IntStream.range(0, CALLERS).forEach(pop ->
            all.addAll(Broker.messages(broker.pop(queue, "batch=1&subscriptionMode=all&consumerGroup=" + group))));
        assertEquals(CALLERS, all.size());
        all.sort(Comparator.comparing(message -> message.get("data").intValue()));
        return all;
    }

    /** Acks a message with some fields replaced. */
    private Response ack(JsonNode message, Map<String, String> fields) {
        Map<String, Object> body = new HashMap<>(Map.of("transactionId", message.get("transactionId"),
            "partitionId", message.get("partitionId"), "leaseId", message.get("leaseId"), "consumerGroup", message.get("consumerGroup")));
        body.putAll(fields);
        return broker.http().post("/api/v1/ack", body);
    }

    private static void refused(String error, Response response) {
        assertFalse(result(response).get("success").booleanValue());
        assertEquals(error, result(response).get("error").textValue());
    }

    private static JsonNode result(Response response) {
        assertEquals(200, response.status(), response.text());
        assertEquals(1, response.json().size());
        return response.json().get(0);
    }

    private static void hold(Connection connection, String queue, String partition) throws SQLException {
        try (PreparedStatement lock = connection.prepareStatement(HOLD_CURSOR)) {
            lock.setString(1, queue);
            lock.setString(2, partition);
            assertTrue(lock.executeQuery().next());
        }
    }
}
