package dev.lockstep.pop;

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
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Concurrent pops share a transaction, but each has its own result. */
@ArquillianTest
@RunAsClient
class PopBatchesIT {
    private static final int CALLERS = 16;
    private static final String ONE = "consumerGroup=g&subscriptionMode=all&batch=1";
    private static final Map<String, Object> DEFAULTS = Map.of();
    /** The queue removes messages by age, so a pop must expect that at any moment. */
    private static final Map<String, Object> AGING = Map.of("retentionEnabled", true, "retentionSeconds", 110);

    private static final String LARGEST_GROUP = """
        select coalesce(max(n), 0) from (
            select count(*) as n
            from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id join lockstep.queue q on q.id = p.queue_id
            where q.name = ?
            group by c.xmin::text) t""";
    private static final String MOST_QUEUES_OF_A_GROUP = """
        select coalesce(max(n), 0) from (
            select count(distinct q.id) as n
            from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id join lockstep.queue q on q.id = p.queue_id
            where q.name like ? || '%'
            group by c.xmin::text) t""";
    private static final String HOLD_CURSOR = """
        select c.partition_id from lockstep.cursor c join lockstep.partition p on p.id = c.partition_id join lockstep.queue q on q.id = p.queue_id
        where q.name = ? and p.name = 'p0' for no key update of c""";
    private static final String HOLD_NEW_CURSOR = """
        insert into lockstep.cursor (partition_id, consumer_group, committed)
        select p.id, 'g', -1 from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ? and p.name = 'p0'
        returning partition_id""";
    private static final String HOLD_PARTITION_FOR_REMOVAL = """
        select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ? and p.name = 'p0' for update of p""";

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void concurrentPopsShareACommitAndHaveTheirOwnLeases() {
        popsShareACommitAndEachHasItsOwnLease(DEFAULTS);
    }

    @Test
    void concurrentPopsOfExpiringMessagesShareACommit() {
        popsShareACommitAndEachHasItsOwnLease(AGING);
    }

    private void popsShareACommitAndEachHasItsOwnLease(Map<String, Object> options) {
        Awaitility.await().atMost(60, TimeUnit.SECONDS).until(() -> {
            String queue = openQueue("grouped", options);
            push(queue, 0, CALLERS);
            List<JsonNode> first = raceForAll(queue, CALLERS);
            long makingCursors = database.number(LARGEST_GROUP, queue);
            eachLeaseAcksItsOwnMessageOnly(first);

            push(queue, 0, CALLERS);
            List<JsonNode> second = raceForAll(queue, CALLERS);
            long movingCursors = database.number(LARGEST_GROUP, queue);
            eachLeaseAcksItsOwnMessageOnly(second);
            return makingCursors > 1 && movingCursors > 1;
        });
    }

    @Test
    void popsOfSeveralQueuesShareACommit() {
        String name = Broker.unique("several");
        for (int caller = 0; caller < CALLERS; caller++) {
            broker.pop(name + caller, ONE);
            broker.push(name + caller, "p", "m" + caller, caller);
        }
        List<Response> responses = HeldRace.of("cursor", CALLERS, caller -> broker.pop(name + caller, ONE));
        for (int caller = 0; caller < CALLERS; caller++) {
            assertEquals(caller, Broker.messages(responses.get(caller)).get(0).get("data").intValue());
            assertEquals(name + caller, responses.get(caller).json().get("queue").textValue());
        }
        assertTrue(database.number(MOST_QUEUES_OF_A_GROUP, name) > 1);
    }

    @Test
    void deliversAsManyMessagesAsEachPopRequests() {
        String queue = openQueue("amounts", DEFAULTS);
        IntStream.range(0, 4).forEach(round -> push(queue, 0, 4 * CALLERS));

        List<Response> responses = Race.of(CALLERS, caller ->
            broker.pop(queue, "consumerGroup=g&batch=" + (1 + caller % 4) + "&partitions=" + (1 + caller % 2)));

        for (int caller = 0; caller < CALLERS; caller++) {
            List<JsonNode> messages = Broker.messages(responses.get(caller));
            assertEquals(1 + caller % 4, messages.size());
            assertEquals(1, messages.stream().map(message -> message.get("leaseId")).distinct().count());
        }
        List<JsonNode> all = responses.stream().flatMap(response -> Broker.messages(response).stream()).toList();
        assertEquals(all.size(), all.stream().map(message -> message.get("id")).distinct().count());
    }

    @Test
    void deliversEachMessageOnceWithAutoAck() {
        String queue = openQueue("settled", DEFAULTS);
        IntStream.range(0, CALLERS).forEach(round -> push(queue, 0, 4));
        Queue<String> delivered = new ConcurrentLinkedQueue<>();

        Race.of(CALLERS, caller -> {
            while (delivered.size() < 4 * CALLERS) {
                Broker.messages(broker.pop(queue, ONE + "&autoAck=true")).forEach(message -> delivered.add(message.get("id").textValue()));
            }
            return null;
        });

        assertEquals(4 * CALLERS, delivered.size());
        assertEquals(4 * CALLERS, delivered.stream().distinct().count());
    }

    @Test
    void aLockedCursorDelaysNoOtherPop() throws Exception {
        String queue = openQueue("held", DEFAULTS);
        push(queue, 0, 1);
        broker.ack(raceForAll(queue, 1).get(0), "completed");
        try (Connection holder = hold(HOLD_CURSOR, queue)) {
            push(queue, 0, CALLERS);
            List<JsonNode> free = raceForAll(queue, CALLERS - 1);
            assertFalse(free.stream().anyMatch(message -> message.get("partition").textValue().equals("p0")));
            assertTrue(Broker.messages(broker.pop(queue, ONE)).isEmpty());
            holder.rollback();
        }
        assertEquals("p0", raceForAll(queue, 1).get(0).get("partition").textValue());
    }

    @Test
    void aCursorThatIsBeingCreatedDelaysNoOtherPop() throws Exception {
        aPopThatWaitsKeepsNobodyElseWaiting(HOLD_NEW_CURSOR, DEFAULTS);
    }

    @Test
    void aPartitionThatIsBeingClearedDelaysNoOtherPop() throws Exception {
        aPopThatWaitsKeepsNobodyElseWaiting(HOLD_PARTITION_FOR_REMOVAL, AGING);
    }

    private void aPopThatWaitsKeepsNobodyElseWaiting(String hold, Map<String, Object> options) throws Exception {
        String queue = openQueue("waiting", options);
        push(queue, 0, 1);
        List<CompletableFuture<Response>> pops = new ArrayList<>();
        try (Connection holder = hold(hold, queue)) {
            pops.add(broker.popAsync(queue, ONE));
            Awaitility.await().atMost(30, TimeUnit.SECONDS)
                .until(() -> database.number("select count(*) from pg_locks where not granted and locktype = 'transactionid'") > 0);

            push(queue, 1, CALLERS);
            // on a busy machine, a refill offers the held partition to another pop, which then waits too
            Awaitility.await().atMost(20, TimeUnit.SECONDS).pollInterval(500, TimeUnit.MILLISECONDS).until(() -> {
                IntStream.range(delivered(pops).size(), CALLERS - 1).forEach(missing -> pops.add(broker.popAsync(queue, ONE)));
                return delivered(pops).size() == CALLERS - 1;
            });

            assertFalse(delivered(pops).contains("p0"));
            holder.rollback();
        }
        Awaitility.await().atMost(30, TimeUnit.SECONDS).until(() -> pops.stream().allMatch(CompletableFuture::isDone));
        assertEquals(CALLERS, delivered(pops).size());
        assertTrue(delivered(pops).contains("p0"));
    }

    /** The partitions of the messages that these pops have been delivered. */
    private static List<String> delivered(List<CompletableFuture<Response>> pops) {
        return pops.stream().filter(CompletableFuture::isDone).flatMap(pop -> Broker.messages(pop.join()).stream())
            .map(message -> message.get("partition").textValue()).toList();
    }

    /** Creates a queue that the group has begun to read, so that pushes notify its pops. */
    private String openQueue(String name, Map<String, Object> options) {
        String queue = Broker.unique(name);
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", options));
        broker.pop(queue, ONE);
        return queue;
    }

    /** Adds one message to each of these partitions. */
    private void push(String queue, int from, int to) {
        broker.push(IntStream.range(from, to).mapToObj(p -> Broker.item(queue, "p" + p, null, p)).toList());
    }

    /** Pops messages concurrently, one at a time. Each message is delivered once, under its own lease. */
    private List<JsonNode> raceForAll(String queue, int messages) {
        List<JsonNode> all = new ArrayList<>();
        Awaitility.await().atMost(30, TimeUnit.SECONDS).until(() -> {
            Race.of(messages - all.size(), caller -> broker.pop(queue, ONE)).forEach(response -> all.addAll(Broker.messages(response)));
            return all.size() == messages;
        });
        for (String own : List.of("id", "leaseId", "partitionId")) {
            assertEquals(messages, all.stream().map(message -> message.get(own)).distinct().count(), own);
        }
        all.forEach(message -> assertEquals("p" + message.get("data"), message.get("partition").textValue()));
        all.sort(Comparator.comparing(message -> message.get("data").intValue()));
        return all;
    }

    private void eachLeaseAcksItsOwnMessageOnly(List<JsonNode> messages) {
        for (int m = 0; m < messages.size(); m++) {
            JsonNode message = messages.get(m);
            Map<String, Object> foreign = Map.of("transactionId", message.get("transactionId"), "partitionId", message.get("partitionId"),
                "consumerGroup", "g", "leaseId", messages.get((m + 1) % messages.size()).get("leaseId"));
            JsonNode refused = broker.http().post("/api/v1/ack", foreign).json().get(0);
            assertEquals("invalid or expired lease", refused.get("error").textValue());
            assertTrue(broker.ack(message, "completed").json().get(0).get("leaseReleased").booleanValue());
        }
    }

    private Connection hold(String sql, String queue) throws SQLException {
        Connection holder = database.open();
        holder.setAutoCommit(false);
        try (PreparedStatement lock = holder.prepareStatement(sql)) {
            lock.setString(1, queue);
            assertTrue(lock.executeQuery().next());
        }
        return holder;
    }
}
