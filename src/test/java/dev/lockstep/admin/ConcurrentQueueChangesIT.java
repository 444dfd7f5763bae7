package dev.lockstep.admin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Race;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Queues that are created, moved and deleted while others use them. */
@ArquillianTest
@RunAsClient
class ConcurrentQueueChangesIT {
    private static final int CALLERS = 16;
    private static final int ROUNDS = 30;

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void aSeekAlsoMovesACursorThatAPopCreatesMeanwhile() throws SQLException {
        String queue = Broker.unique("sought");
        broker.pop(queue, "consumerGroup=g&subscriptionMode=all");
        List.of("p0", "p1").forEach(partition -> broker.push(queue, partition, null, 1));
        try (SqlSession pop = SqlSession.open().run("""
                insert into lockstep.cursor (partition_id, consumer_group, committed)
                select p.id, 'g', -1 from lockstep.partition p join lockstep.queue q on q.id = p.queue_id
                where q.name = ? and p.name = 'p0'""", queue)) {
            CompletableFuture<Response> seek =
                broker.http().sendAsync("POST", "/api/v1/consumer-groups/g/queues/" + queue + "/seek", Map.of("toEnd", true));
            database.awaitWaiting(pop.connection(), "");
            pop.commit();
            assertEquals(200, seek.join().status());
        }
        assertEquals(204, broker.pop(queue, "consumerGroup=g").status());
    }

    @Test
    void concurrentCallsCreateANewQueueOnce() {
        for (int round = 0; round < 5; round++) {
            String queue = Broker.unique("new");
            List<Response> responses = Race.of(CALLERS, caller -> switch (caller % 4) {
                case 0 -> broker.push(queue, "p" + caller % 8, null, caller);
                case 1 -> broker.commit(new StepRequest().push(queue, "p" + caller % 8, null, caller).push(queue, "p0", null, caller));
                case 2 -> broker.pop(queue, "consumerGroup=g&subscriptionMode=all&autoAck=true&batch=1");
                default -> configure(queue);
            });

            responses.forEach(response -> assertTrue(response.status() < 300, response.status() + " " + response.text()));
            assertEquals(12, broker.drain(queue).size());
            JsonNode detail = broker.http().get("/api/v1/resources/queues/" + queue).json();
            assertEquals(77, detail.at("/options/leaseTime").intValue());
            assertEquals(1, database.number("select count(*) from lockstep.queue where name = ?", queue));
        }
    }

    private Response configure(String queue) {
        return broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("leaseTime", 77)));
    }

    @Test
    void deletesAQueueCompletelyWhileOthersUseIt() {
        String queue = Broker.unique("gone");
        Race.of(14, caller -> {
            Random random = new Random(caller);
            for (int i = 0; i < ROUNDS; i++) {
                Response response = disturb(queue, caller, random);
                assertTrue(response.status() < 500, response.status() + " " + response.text());
            }
            return null;
        });

        Awaitility.await().atMost(60, TimeUnit.SECONDS)
                .until(() -> database.number("select count(*) from lockstep.timer where queue_name = ?", queue) == 0);
        configure(queue);
        assertTrue(delete(queue).json().get("deleted").booleanValue());
        awaitCleanup();
        assertNoRemains();
        broker.push(queue, "p0", "m", "anew");
        List<JsonNode> messages = broker.drain(queue);
        assertEquals(1, messages.size());
        assertEquals(0, messages.get(0).get("offset").intValue());
    }

    @Test
    void leavesNothingOfASetPositionThatCommitsAfterTheDeletion() throws Exception {
        String queue = Broker.unique("gone");
        String other = Broker.unique("other");
        broker.push(List.of(Broker.item(queue, "p0", "m", 1), Broker.item(queue, "p1", "m", 1), Broker.item(other, "p0", "m", 1)));
        broker.commit(new StepRequest().position(queue, "g", "p0", 0));
        // of what other tests have deleted, because the step below waits only for a limited time
        awaitCleanup();
        try (Connection holder = database.open()) {
            holder.setAutoCommit(false);
            takeOffset(holder, other, 1);
            CompletableFuture<Response> step = CompletableFuture.supplyAsync(
                () -> broker.commit(new StepRequest().position(queue, "g", "p1", 0).push(other, "p0", "n", 2)));
            database.awaitWaiting(holder, "");

            CompletableFuture<Response> deletion = CompletableFuture.supplyAsync(() -> delete(queue));
            Awaitility.await().until(() -> deletion.isDone()
                || database.number("select count(*) from pg_stat_activity where cardinality(pg_blocking_pids(pid)) > 0") == 2);
            awaitCleanup();
            holder.rollback();

            assertEquals(200, step.get().status());
            assertTrue(deletion.get().json().get("deleted").booleanValue());
        }
        awaitCleanup();
        assertNoRemains();
    }

    /** Otherwise steps that follow one another would keep an operator from changing the options of the queue. */
    @Test
    void settingThePositionOfAKnownGroupDoesNotLockTheQueue() throws Exception {
        String queue = Broker.unique("configured");
        broker.push(queue, "p0", null, 1);
        broker.commit(new StepRequest().position(queue, "g", "p0", 0));
        try (Connection holder = database.open(); PreparedStatement lock = holder.prepareStatement(
                "select id from lockstep.queue where name = ? for update")) {
            holder.setAutoCommit(false);
            lock.setString(1, queue);
            lock.execute();
            CompletableFuture<Response> step = CompletableFuture.supplyAsync(
                () -> broker.commit(new StepRequest().position(queue, "g", "p0", 1)));
            assertEquals(200, step.get(30, TimeUnit.SECONDS).status());
        }
    }

    /** Stores a message without a commit, so that the push that gets its offset waits. */
    private static void takeOffset(Connection holder, String queue, int offset) throws SQLException {
        try (PreparedStatement insert = holder.prepareStatement("""
                insert into lockstep.message (partition_id, message_offset, message_id, transaction_id, created_at, payload)
                select p.id, ?, gen_random_uuid(), 'taken', now(), '1'
                from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?""")) {
            insert.setInt(1, offset);
            insert.setString(2, queue);
            assertEquals(1, insert.executeUpdate());
        }
    }

    private void awaitCleanup() {
        Awaitility.await().atMost(60, TimeUnit.SECONDS)
                .until(() -> database.number("select count(*) from lockstep.dropped_partition") == 0);
    }

    private void assertNoRemains() {
        for (String table : List.of("message", "cursor")) {
            assertEquals(0, database.number("select count(*) from lockstep." + table
                + " r where not exists (select from lockstep.partition p where p.id = r.partition_id)"), table);
        }
        assertEquals(0, database.number("select count(*) from lockstep.delivery_limit l where l.queue_id not in (select id from lockstep.queue)"));
    }

    private Response disturb(String queue, int caller, Random random) {
        String partition = "p" + random.nextInt(4);
        return switch (caller) {
            case 0, 1, 2 -> broker.push(queue, partition, null, caller);
            case 3, 4 -> broker.commit(new StepRequest().push(queue, partition, null, caller).push(queue, "p0", null, caller)
                    .increment("gone", queue));
            case 5 -> broker.commit(new StepRequest().position(queue, "g", partition, random.nextInt(5)));
            case 6 -> broker.commit(new StepRequest().timer(queue, "t" + random.nextInt(5), random.nextInt(3)));
            case 7 -> broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("maxLeased", random.nextInt(9),
                    "limitKey", random.nextBoolean() ? "partition" : "queue", "sharedLimits", random.nextBoolean())));
            case 8 -> broker.http().post("/api/v1/consumer-groups/g/queues/" + queue + "/seek", Map.of("toEnd", random.nextBoolean(),
                    "timestamp", "2020-01-01T00:00:00Z"));
            case 9 -> delete(queue);
            default -> popAndSettle(queue, random);
        };
    }

    private Response popAndSettle(String queue, Random random) {
        Response pop = broker.pop(queue, "consumerGroup=g&subscriptionMode=all&batch=3&partitions=2");
        List<JsonNode> messages = Broker.messages(pop);
        if (messages.isEmpty()) {
            return pop;
        }
        JsonNode last = messages.get(messages.size() - 1);
        return switch (random.nextInt(4)) {
            case 0 -> broker.ack(last, "completed");
            case 1 -> reportFailure(last).orElse(pop);
            default -> broker.commit(new StepRequest().ack(last).push(queue, "p3", null, "of a step"));
        };
    }

    /** Empty if the report met the deletion of its cursor. It waits for that no longer than for an ack in SQL, whose lock is the same. */
    private Optional<Response> reportFailure(JsonNode message) {
        Response response = broker.ack(message, "dlq");
        boolean metTheDeletion = response.json().path("code").asText().equals("retry") && database.texts(
            "select 1 from lockstep.cursor where partition_id = ? for key share", message.get("partitionId").asLong()).isEmpty();
        return metTheDeletion ? Optional.empty() : Optional.of(response);
    }

    private Response delete(String queue) {
        return broker.http().delete("/api/v1/resources/queues/" + queue);
    }

    @Test
    void aGroupGoesOnReadingAfterASeekAmongAcks() {
        String queue = Broker.unique("seek");
        int size = 60;
        List<Map<String, Object>> items = new ArrayList<>();
        for (int i = 0; i < size; i++) {
            items.add(Broker.item(queue, "p", "m" + i, i));
        }
        broker.push(items);

        Race.of(10, caller -> {
            for (int i = 0; i < ROUNDS; i++) {
                if (caller < 2) {
                    assertEquals(200, seek(queue, i % 3 == 0).status());
                } else {
                    takeAndAck(queue);
                }
            }
            return null;
        });

        seek(queue, false);
        assertEquals(0, broker.position("g", queue, "p"));
        List<JsonNode> again = Broker.messages(broker.pop(queue, "consumerGroup=g&batch=1000"));
        assertEquals(LongStream.range(0, size).boxed().toList(), again.stream().map(message -> message.get("offset").longValue()).toList());
        assertTrue(broker.commit(new StepRequest().ack(again.get(size - 1))).json().get("success").booleanValue());
        assertEquals(size, broker.position("g", queue, "p"));
    }

    private Response seek(String queue, boolean toEnd) {
        return broker.http().post("/api/v1/consumer-groups/g/queues/" + queue + "/seek",
                toEnd ? Map.of("toEnd", true) : Map.of("timestamp", "2020-01-01T00:00:00Z"));
    }

    private void takeAndAck(String queue) {
        List<JsonNode> taken = Broker.messages(broker.pop(queue, "consumerGroup=g&subscriptionMode=all&batch=5"));
        if (!taken.isEmpty()) {
            JsonNode response = broker.commit(new StepRequest().ack(taken.get(taken.size() - 1)).increment("seek", queue)).json();
            assertTrue(response.get("success").booleanValue() || response.get("reason").textValue().equals("rejected_ack"),
                response.toString());
        }
    }
}
