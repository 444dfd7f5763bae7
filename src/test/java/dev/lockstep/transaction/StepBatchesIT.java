package dev.lockstep.transaction;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.HeldRace;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Race;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Concurrent small steps share a transaction, but do not affect each other. */
@ArquillianTest
@RunAsClient
class StepBatchesIT {
    private static final int CALLERS = 16;
    private static final int OUT_PARTITIONS = 4;
    private static final String LARGEST_GROUP = """
        select coalesce(max(n), 0) from (
            select count(*) as n
            from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id join lockstep.queue q on q.id = p.queue_id
            where q.name = ? and c.lease_id is null
            group by c.xmin::text) t""";
    private static final String HOLD_CURSOR = """
        select c.partition_id from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id join lockstep.queue q on q.id = p.queue_id
        where q.name = ? and p.name = ? for no key update of c""";
    private static final String HOLD_PARTITION = """
        select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ? and p.name = ? for no key update of p""";
    private static final String HOLD_KEY = "select key from lockstep.kv where namespace = ? and key = ? for no key update";

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private String in;
    private String out;
    private String namespace;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @BeforeEach
    void makeTheQueueThatStepsPushTo() {
        out = Broker.unique("out");
        namespace = Broker.unique("state");
        IntStream.range(0, OUT_PARTITIONS).forEach(p -> broker.push(out, "p" + p, "first", 0));
    }

    @Test
    void concurrentStepsShareACommit() {
        List<JsonNode> messages = lease();
        String round = in;
        List<Response> responses = HeldRace.of("cursor", CALLERS, caller -> broker.commit(whole(messages.get(caller), round, caller)));
        for (int caller = 0; caller < CALLERS; caller++) {
            JsonNode results = committed(responses.get(caller)).get("results");
            assertEquals(List.of("ack", "push", "kv", "kv", "timer"), results.findValuesAsText("type"));
            assertEquals(round + "-" + caller, results.get(1).get("transactionId").textValue());
            assertEquals(caller, storedPayload(results.get(1).get("messageId").textValue()));
            assertEquals(caller, broker.key(namespace, round + "-" + caller).get("value").intValue());
            assertEquals(broker.key(namespace, round + "-" + caller).get("version"), results.get(2).get("version"));
            assertEquals(round + "-" + caller, results.get(4).get("timerKey").textValue());
        }
        assertTrue(lease(in).isEmpty());
        assertTrue(database.number(LARGEST_GROUP, in) > 1);
        assertEquals(0, database.number("""
            select count(*) from lockstep.partition p join lockstep.queue q on q.id = p.queue_id
            where q.name = ? and p.next_offset <> (select count(*) from lockstep.message m where m.partition_id = p.id)""", out));
    }

    @Test
    void refusedStepDoesNotAffectItsBatch() {
        IntStream.range(0, CALLERS).forEach(caller -> broker.commit(new StepRequest().gate(namespace, "gone-" + caller)));
        List<JsonNode> settled = lease();
        settled.forEach(message -> broker.ack(message, "completed"));
        Awaitility.await().atMost(60, TimeUnit.SECONDS).until(() -> {
            List<JsonNode> messages = lease();
            String round = in;
            IntFunction<StepRequest> step = caller -> switch (caller % 4) {
                case 0 -> whole(messages.get(caller), round, caller);
                case 1 -> whole(messages.get(caller), round, caller).gate(namespace, "gone-" + caller);
                case 2 -> whole(messages.get(caller), round, caller).push(out, "p0", "first", caller);
                default -> whole(messages.get(caller), round, caller).ack(settled.get(caller));
            };
            List<Response> responses = Race.of(CALLERS, caller -> broker.commit(step.apply(caller)));
            for (int caller = 0; caller < CALLERS; caller += 4) {
                committed(responses.get(caller));
                rolledBack("kv_precondition", responses.get(caller + 1));
                rolledBack("duplicate", responses.get(caller + 2));
                rolledBack("rejected_ack", responses.get(caller + 3));
                assertEquals(caller, broker.key(namespace, round + "-" + caller).get("value").intValue());
                for (int other = 1; other < 4; other++) {
                    assertFalse(broker.key(namespace, round + "-" + (caller + other)).get("found").booleanValue());
                }
            }
            assertEquals(CALLERS / 4, database.number("""
                select count(*) from lockstep.message m join lockstep.partition p on p.id = m.partition_id join lockstep.queue q on q.id = p.queue_id
                where q.name = ? and m.transaction_id like ?""", out, round + "-%"));
            assertEquals(0, database.number("select count(*) from lockstep.kv where value is null"));
            return database.number(LARGEST_GROUP, in) > 1;
        });
    }

    @Test
    void concurrentIncrementsAllCount() {
        Race.of(CALLERS, caller -> broker.commit(new StepRequest().increment(namespace, "n"))).forEach(StepBatchesIT::committed);

        assertEquals(CALLERS, broker.key(namespace, "n").get("value").intValue());
    }

    @Test
    void lockedCursorDelaysNoOtherStep() throws Exception {
        List<JsonNode> messages = lease();
        lockDelaysNoOtherStep(HOLD_CURSOR, in, "p0", new StepRequest().ack(messages.get(0)), caller ->
            new StepRequest().ack(messages.get(caller + 1)));
    }

    @Test
    void lockedPartitionDelaysNoOtherStep() throws Exception {
        String round = Broker.unique("round");
        lockDelaysNoOtherStep(HOLD_PARTITION, out, "p0", new StepRequest().push(out, "p0", round, 0), caller ->
            new StepRequest().push(out, "p" + (1 + caller % 3), round + "-" + caller, caller));
    }

    @Test
    void lockedKeyDelaysNoOtherStep() throws Exception {
        broker.commit(new StepRequest().put(namespace, "held", 0));
        lockDelaysNoOtherStep(HOLD_KEY, namespace, "held", new StepRequest().increment(namespace, "held"), caller ->
            new StepRequest().put(namespace, "free-" + caller, caller));
    }

    private void lockDelaysNoOtherStep(String hold, String first, String second, StepRequest held, IntFunction<StepRequest> free)
            throws Exception {
        CompletableFuture<Response> behind;
        try (Connection holder = database.open()) {
            holder.setAutoCommit(false);
            hold(holder, hold, first, second);
            behind = CompletableFuture.supplyAsync(() -> broker.commit(held));
            Awaitility.await().atMost(30, TimeUnit.SECONDS)
                .until(() -> database.number("select count(*) from pg_locks where not granted and locktype = 'transactionid'") > 0);

            Race.of(CALLERS - 1, caller -> broker.commit(free.apply(caller))).forEach(StepBatchesIT::committed);

            assertFalse(behind.isDone());
            holder.rollback();
        }
        committed(behind.get(30, TimeUnit.SECONDS));
    }

    /** One message for each caller, in a queue and partitions of their own. */
    private List<JsonNode> lease() {
        in = Broker.unique("in");
        broker.push(IntStream.range(0, CALLERS).mapToObj(p -> Broker.item(in, "p" + p, "m" + p, p)).toList());
        List<JsonNode> all = new ArrayList<>(lease(in));
        for (List<JsonNode> more = lease(in); !more.isEmpty(); more = lease(in)) {
            all.addAll(more);
        }
        assertEquals(CALLERS, all.size());
        all.sort(Comparator.comparing(message -> message.get("data").intValue()));
        return all;
    }

    private List<JsonNode> lease(String queue) {
        return Broker.messages(broker.pop(queue, "batch=1&consumerGroup=workers&subscriptionMode=all"));
    }

    private StepRequest whole(JsonNode message, String round, int caller) {
        return new StepRequest().ack(message).push(out, "p" + caller % OUT_PARTITIONS, round + "-" + caller, caller)
            .put(namespace, round + "-" + caller, caller).gate(namespace, round + "-gate-" + caller)
            .timer(out + "-later", round + "-" + caller, TimeUnit.DAYS.toMillis(1));
    }

    private static JsonNode committed(Response response) {
        assertEquals(200, response.status(), response.text());
        assertTrue(response.json().get("success").booleanValue(), response.text());
        return response.json();
    }

    private static void rolledBack(String reason, Response response) {
        assertEquals(200, response.status(), response.text());
        assertEquals(reason, response.json().path("reason").textValue(), response.text());
    }

    private long storedPayload(String messageId) {
        return database.number("select payload from lockstep.message where message_id = ?::uuid", messageId);
    }

    private static void hold(Connection connection, String sql, String first, String second) throws SQLException {
        try (PreparedStatement lock = connection.prepareStatement(sql)) {
            lock.setString(1, first);
            lock.setString(2, second);
            assertTrue(lock.executeQuery().next());
        }
    }
}
