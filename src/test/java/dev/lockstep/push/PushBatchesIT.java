package dev.lockstep.push;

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

/** Concurrent small pushes share a transaction, but each has its own result. */
@ArquillianTest
@RunAsClient
class PushBatchesIT {
    private static final int CALLERS = 24;
    private static final String LARGEST_BATCH = """
        select max(n) from (
            select count(*) as n
            from lockstep.message m join lockstep.partition p on p.id = m.partition_id join lockstep.queue q on q.id = p.queue_id
            where q.name = ?
            group by m.xmin::text) t""";

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void concurrentPushesShareACommitAndHaveTheirOwnResults() {
        String queue = Broker.unique("batched");
        IntStream.range(0, 4).forEach(p -> broker.push(queue, "p" + p, "first", 0));
        String round = Broker.unique("round");
        List<Response> responses =
            HeldRace.of("message", CALLERS, caller -> broker.push(queue, "p" + caller % 4, round + "-" + caller, caller));
        for (int caller = 0; caller < CALLERS; caller++) {
            JsonNode result = result(responses.get(caller));
            assertEquals("queued", result.get("status").textValue());
            assertEquals(round + "-" + caller, result.get("transaction_id").textValue());
            assertEquals(caller, storedPayload(queue, caller % 4, result.get("offset").longValue()));
        }
        assertTrue(database.number(LARGEST_BATCH, queue) > 1);
        assertEquals(0, database.number("""
            select count(*) from lockstep.partition p join lockstep.queue q on q.id = p.queue_id
            where q.name = ? and p.next_offset <> (select count(*) from lockstep.message m where m.partition_id = p.id)""", queue));
    }

    @Test
    void eachPushToAPartitionHasALaterInstantThanTheOneBefore() {
        String queue = Broker.unique("instants");
        broker.push(queue, "p", "first", 0);
        String round = Broker.unique("round");
        HeldRace.of("message", CALLERS, caller -> broker.push(List.of(Broker.item(queue, "p", round + "a" + caller, caller),
                Broker.item(queue, "p", round + "b" + caller, caller)))).forEach(pushed -> assertEquals(201, pushed.status()));
        assertTrue(database.number(LARGEST_BATCH, queue) > 2);
        // only the two messages of one push share an instant
        assertEquals(List.of("1", "2"), database.texts("""
            select distinct count(*) from lockstep.message m join lockstep.partition p on p.id = m.partition_id join lockstep.queue q on q.id = p.queue_id
            where q.name = ? group by m.created_at order by 1""", queue));
        assertEquals(0, database.number("""
            select count(*) from (
                select m.created_at < lag(m.created_at) over (order by m.message_offset) as falls
                from lockstep.message m join lockstep.partition p on p.id = m.partition_id join lockstep.queue q on q.id = p.queue_id
                where q.name = ?) t where falls""", queue));
    }

    @Test
    void idsSortAsTheOffsetsOfPushesStepsAndTimers() {
        String queue = Broker.unique("sorted");
        broker.push(queue, "Default", "first", 0);
        int rounds = 10;
        for (int round = 0; round < rounds; round++) {
            String name = "round" + round;
            Race.of(CALLERS, caller -> switch (caller % 3) {
                case 0 -> broker.push(queue, "Default", null, caller);
                case 1 -> broker.commit(new StepRequest().push(queue, "Default", null, caller));
                default -> broker.commit(new StepRequest().timer(queue, name + "-" + caller, 0));
            }).forEach(response -> assertTrue(response.status() < 300, response.text()));
        }
        String stored = "select count(*) from lockstep.message m join lockstep.partition p on p.id = m.partition_id join lockstep.queue q on q.id = p.queue_id where q.name = ?";
        Awaitility.await().atMost(60, TimeUnit.SECONDS).until(() -> database.number(stored, queue) == 1 + rounds * CALLERS);
        assertEquals(0, database.number("""
            select count(*) from (
                select m.message_offset,
                    row_number() over (order by date_trunc('milliseconds', m.created_at), m.message_id::text collate "C") - 1 as place
                from lockstep.message m join lockstep.partition p on p.id = m.partition_id join lockstep.queue q on q.id = p.queue_id
                where q.name = ?) t where place <> message_offset""", queue));
    }

    @Test
    void aPushToALockedPartitionDelaysNoOther() throws Exception {
        String queue = Broker.unique("held");
        IntStream.range(0, 3).forEach(p -> broker.push(queue, "p" + p, "first", 0));
        CompletableFuture<Response> waiting;
        try (Connection holder = database.open()) {
            holder.setAutoCommit(false);
            hold(holder, queue, "p0");
            waiting = CompletableFuture.supplyAsync(() -> broker.push(queue, "p0", "waiting", 1));
            Awaitility.await().atMost(30, TimeUnit.SECONDS)
                    .until(() -> database.number("select count(*) from pg_locks where not granted and locktype = 'transactionid'") > 0);

            Race.of(CALLERS, caller -> broker.push(queue, "p" + (1 + caller % 2), "free-" + caller, caller))
                    .forEach(pushed -> assertEquals("queued", result(pushed).get("status").textValue()));

            assertFalse(waiting.isDone());
            holder.rollback();
        }
        assertEquals("queued", result(waiting.get(30, TimeUnit.SECONDS)).get("status").textValue());
    }

    @Test
    void concurrentPushesOfOneTransactionIdStoreOneMessage() {
        String queue = Broker.unique("same");
        broker.push(queue, "p", "first", 0);

        List<JsonNode> results = Race.of(CALLERS, caller -> broker.push(queue, "p", "same", caller)).stream()
                .map(PushBatchesIT::result).toList();

        assertEquals(1, results.stream().filter(result -> result.get("status").textValue().equals("queued")).count());
        assertEquals(1, results.stream().map(result -> result.get("message_id").textValue()).distinct().count());
    }

    @Test
    void withoutADedupWindowEveryPushOfOneTransactionIdIsStored() {
        String queue = Broker.unique("windowless");
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("dedupWindowSeconds", 0)));
        broker.push(queue, "p", "first", 0);

        Race.of(CALLERS, caller -> broker.push(queue, "p", "same", caller))
                .forEach(pushed -> assertEquals("queued", result(pushed).get("status").textValue()));

        assertEquals(CALLERS + 1, broker.drain(queue).size());
    }

    @Test
    void aDuplicateHasTheIdOfTheEarliestOfSeveralMessages() {
        String queue = Broker.unique("opened");
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("dedupWindowSeconds", 0)));
        broker.push(queue, "p", "other", 0);
        JsonNode earliest = result(broker.push(queue, "p", "same", 1));
        broker.push(queue, "p", "same", 2);
        broker.push(queue, "p", "same", 3);
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("dedupWindowSeconds", 3600)));

        JsonNode repeated = result(broker.push(queue, "p", "same", 4));

        assertEquals("duplicate", repeated.get("status").textValue());
        assertEquals(earliest.get("message_id"), repeated.get("message_id"));
        assertEquals(4, broker.drain(queue).size());
    }

    @Test
    void aRefusedPushDoesNotAffectTheOthers() {
        String queue = Broker.unique("mixed");
        broker.push(queue, "p", "first", 0);

        List<Response> responses = Race.of(CALLERS, caller -> caller % 2 == 0 ? broker.push(queue, "p", "m" + caller, caller)
                : broker.http().post("/api/v1/push", Map.of("items", List.of(Map.of("queue", queue, "partition", "p")))));

        for (int caller = 0; caller < CALLERS; caller++) {
            assertEquals(caller % 2 == 0 ? 201 : 400, responses.get(caller).status(), responses.get(caller).text());
        }
        assertEquals(CALLERS / 2 + 1, broker.drain(queue).size());
    }

    private static JsonNode result(Response pushed) {
        assertEquals(201, pushed.status(), pushed.text());
        return pushed.json().get(0);
    }

    private long storedPayload(String queue, int partition, long offset) {
        return database.number("""
            select m.payload from lockstep.message m join lockstep.partition p on p.id = m.partition_id join lockstep.queue q on q.id = p.queue_id
            where q.name = ? and p.name = ? and m.message_offset = ?""", queue, "p" + partition, offset);
    }

    private static void hold(Connection connection, String queue, String partition) throws SQLException {
        try (PreparedStatement lock = connection.prepareStatement("""
            select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ? and p.name = ?
            for no key update of p""")) {
            lock.setString(1, queue);
            lock.setString(2, partition);
            lock.execute();
        }
    }
}
