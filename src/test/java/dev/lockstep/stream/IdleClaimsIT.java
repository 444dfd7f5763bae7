package dev.lockstep.stream;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.Leases;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** A runner finds the partitions with open windows, and closes those under a lease without messages. */
@ArquillianTest
@RunAsClient
class IdleClaimsIT {
    private static final String CLAIM = "/streams/v1/claim";
    private static final String LIST = "/streams/v1/state/partitions";

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final TestQueue source = new TestQueue("maxDeliveries", 1);
    private final String group = "streams." + source.name();
    private final String query =
        post("/streams/v1/queries", Map.of("name", source.name(), "source_queue", source.name(), "config_hash", "1"))
            .get("query_id").asText();

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void aClaimKeepsPopsAwayUntilItsCycleWhichAppliesOnce() {
        String id = idle("a");
        assertEquals(List.of(id), ids(list(Map.of())));
        JsonNode claim = claim(List.of(id));
        assertEquals(List.of("claimed"), statuses(claim));
        Duration lease = Duration.between(Instant.ofEpochMilli(claim.get("now_ms").asLong()),
            Instant.parse(claim.at("/partitions/0/lease_expires_at").asText()));
        assertTrue(lease.compareTo(Duration.ofSeconds(30)) >= 0 && lease.compareTo(Duration.ofSeconds(60)) < 0, lease::toString);
        assertEquals(List.of("busy"), statuses(claim(List.of(id))));
        source.push("later", "partition", "a");
        assertEquals(List.of(), pop("a"));
        CompletableFuture<Response> waiting = broker.popAsync(source.name(), "wait=true&timeout=20000&consumerGroup=" + group);
        Awaitility.await().atMost(Duration.ofSeconds(15)).until(() -> broker.waitingPops(source.name()) == 1);

        JsonNode result = close(id, claim).get("ack_result");

        assertEquals("0 true", result.get("count") + " " + result.get("lease_released"));
        assertEquals("rejected_ack", close(id, claim).path("reason").asText());
        assertEquals(List.of("later"), TestQueue.payloads(Broker.messages(waiting.join())));
        assertEquals(List.of(), ids(list(Map.of())));
    }

    @Test
    void anExpiredClaimClosesNothingAndCostsNoAttempt() {
        String id = idle("a");
        JsonNode claim = claim(List.of(id));
        Leases.end(source.name());
        assertEquals("rejected_ack", close(id, claim).path("reason").asText());
        assertEquals(List.of("claimed"), statuses(claim(List.of(id))));
        source.pushAll(List.of("one", "two"), "partition", "a");
        Leases.end(source.name());

        assertEquals(List.of(1, 1), pop("a").stream().map(message -> message.get("deliveryAttempt").asInt()).toList());
        assertEquals(List.of(), source.deadLetters());
        assertEquals(List.of(id), ids(list(Map.of())));
    }

    @Test
    void aWaitingPopGetsThePartitionWhenTheClaimExpires() {
        String id = idle("a");
        JsonNode claim = post(CLAIM, Map.of("query_id", query, "partition_ids", List.of(id), "lease_seconds", 1));
        assertEquals(List.of("claimed"), statuses(claim));
        source.push("later", "partition", "a");

        assertEquals(List.of("later"),
            TestQueue.payloads(Broker.messages(broker.pop(source.name(), "wait=true&timeout=20000&consumerGroup=" + group))));
    }

    @Test
    void aMessageForAnotherGroupNeitherPreventsNorEndsAClaim() {
        String id = idle("a");
        source.push("replayed", "partition", "a");
        database.execute("update lockstep.message set only_group = 'other' where partition_id = ?::bigint and message_offset = 1", id);
        database.execute("update lockstep.partition set only_group_end = 2 where id = ?::bigint", id);

        JsonNode claim = claim(List.of(id));
        assertEquals(List.of(), pop("a"));

        assertTrue(close(id, claim).get("success").asBoolean());
    }

    @Test
    void eachPartitionHasItsStatus() throws SQLException {
        List<String> names = List.of("idle", "backlog", "leased", "retrying", "paused", "locked");
        List<String> ids = names.stream().map(this::idle).toList();
        names.subList(1, 4).forEach(name -> source.push("more", "partition", name));
        assertEquals(1, pop("leased").size());
        assertTrue(source.ack(pop("retrying").getFirst(), "failed", "delayMs", 600_000));
        post("/api/v1/pauses", Map.of("queue", source.name(), "partition", "paused"));
        TestQueue jobs = new TestQueue("ordered", false);
        jobs.push("job");
        String shared = jobs.one("consumerGroup", group, "autoAck", true).get("partitionId").asText();

        try (Connection other = database.open()) {
            hold(other, "select from lockstep.cursor where partition_id = " + ids.getLast() + " for no key update");
            JsonNode claim = claim(Stream.concat(ids.stream(), Stream.of(shared, "999999999999", "x")).toList());

            assertEquals(List.of("claimed", "backlog", "busy", "busy", "busy", "busy", "busy", "missing", "missing"), statuses(claim));
            assertEquals(names, claim.findValuesAsText("partition").subList(0, names.size()));
            assertEquals(1, claim.findValues("lease_expires_at").size());
        }
    }

    @Test
    void aCallClaimsAsManyPartitionsAsALeaseCanName() {
        assertEquals(201, broker.push(IntStream.range(0, 66).mapToObj(i -> Broker.item(source.name(), "p" + i, "t", 0)).toList()).status());
        List<String> ids = IntStream.range(0, 66).mapToObj(i -> Broker.messages(broker.pop(source.name() + "/partition/p" + i,
            "autoAck=true&subscriptionMode=all&consumerGroup=" + group)).getFirst().get("partitionId").asText()).toList();

        JsonNode first = claim(ids);

        assertEquals(Stream.concat(Collections.nCopies(64, "claimed").stream(), Stream.of("busy", "busy")).toList(), statuses(first));
        assertEquals(Stream.concat(Collections.nCopies(64, "busy").stream(), Stream.of("claimed", "claimed")).toList(),
            statuses(claim(ids)));
        assertTrue(close(ids.get(63), first).get("success").asBoolean());
        assertFalse(close(ids.get(64), first).get("success").asBoolean());
    }

    @Test
    void aGroupWithoutACursorIsJudgedByItsSubscription() throws SQLException {
        String id = idle("a");
        Map<String, Object> ofLateGroup = Map.of("query_id", query, "partition_ids", List.of(id), "consumer_group", "late");
        assertEquals(List.of("backlog"), statuses(post(CLAIM, ofLateGroup)));
        assertEquals(List.of(), Broker.messages(broker.pop(source.name(), "consumerGroup=late&subscriptionMode=new")));
        database.execute("delete from lockstep.cursor where partition_id = ?::bigint and consumer_group = 'late'", id);
        try (Connection other = database.open()) {
            hold(other, "select from lockstep.partition where id = " + id + " for update");
            assertEquals(List.of("busy"), statuses(post(CLAIM, ofLateGroup)));
            other.rollback();
        }

        assertEquals(List.of("claimed"), statuses(post(CLAIM, ofLateGroup)));
        assertEquals(1, broker.position("late", source.name(), "a"));
    }

    @Test
    void aListingGoesByTheNewestRowAndHasPages() {
        List<String> ids = Stream.of("a", "b", "c").map(this::idle).toList();
        JsonNode first = list(Map.of("limit", 2));
        assertEquals(ids.subList(0, 2), ids(first));
        assertEquals("a " + source.name(), first.at("/partitions/0/partition").asText() + " " + first.at("/partitions/0/queue").asText());
        JsonNode second = list(Map.of("limit", 1, "after", first.get("next")));
        assertEquals(List.of(ids.getLast()), ids(second));
        assertTrue(second.get("next").isNull());

        database.execute("update lockstep.stream_state set updated_at = updated_at - interval '2 hours' where query_id = ?::uuid", query);
        addRows(ids.getFirst(), 1);
        assertEquals(ids.subList(1, 3), ids(list(Map.of("untouched_for_ms", 3_600_000))));
        assertEquals(List.of(), ids(list(Map.of("untouched_for_ms", Long.MAX_VALUE))));

        assertEquals(200, broker.http().delete("/api/v1/resources/queues/" + source.name()).status());
        assertEquals(List.of(), ids(list(Map.of())));
    }

    @Test
    void aPageEndsAfterManyRows() {
        List<String> ids = Stream.of("a", "b").map(this::idle).toList();
        addRows(ids.getFirst(), ShardRepository.ROWS_PER_PAGE);
        JsonNode first = list(Map.of());

        assertEquals(List.of(ids.getFirst()), ids(first));
        assertEquals(List.of(ids.getLast()), ids(list(Map.of("after", first.get("next")))));
        database.execute("delete from lockstep.stream_state where query_id = ?::uuid", query);
    }

    @Test
    void anotherTenantsPartitionIsMissingAndItsQueryUnknown() {
        String id = idle("a");
        UUID tenant = UUID.randomUUID();
        database.execute("update lockstep.queue set tenant = ? where name = ?", tenant, source.name());
        assertEquals(List.of("missing"), statuses(claim(List.of(id))));
        database.execute("update lockstep.queue set tenant = (select tenant from lockstep.stream_query where id = ?::uuid) where name = ?",
            query, source.name());

        database.execute("update lockstep.stream_query set tenant = ? where id = ?::uuid", tenant, query);
        assertEquals(404, broker.http().post(CLAIM, Map.of("query_id", query, "partition_ids", List.of(id))).status());
        assertEquals(404, broker.http().post(LIST, Map.of("query_id", query)).status());
        database.execute("delete from lockstep.stream_query where id = ?::uuid", query);
    }

    /** Returns the id of a partition whose only message was settled by a cycle that opened a window. */
    private String idle(String partition) {
        source.push("first", "partition", partition);
        JsonNode message = pop(partition).getFirst();
        String id = message.get("partitionId").asText();
        assertTrue(cycle(id, "upsert", Map.of("leaseId", message.get("leaseId"), "count", 1)).get("success").asBoolean());
        return id;
    }

    private JsonNode close(String id, JsonNode claim) {
        return cycle(id, "delete", Map.of("transactionId", "", "leaseId", claim.get("lease_id"), "status", "completed", "count", 0));
    }

    private JsonNode cycle(String id, String type, Map<String, Object> ack) {
        return post("/streams/v1/cycle", Map.of("query_id", query, "partition_id", id, "consumer_group", group,
            "state_ops", List.of(Map.of("type", type, "key", "window")), "ack", ack));
    }

    private void addRows(String id, int rows) {
        database.execute("""
            insert into lockstep.stream_state (query_id, partition_id, key, value, updated_at)
            select ?::uuid, ?::bigint, 'key ' || n, '1', clock_timestamp() from generate_series(1, ?) n""", query, id, rows);
    }

    private static void hold(Connection connection, String lock) throws SQLException {
        connection.setAutoCommit(false);
        try (Statement statement = connection.createStatement()) {
            statement.execute(lock);
        }
    }

    private List<JsonNode> pop(String partition) {
        return Broker.messages(broker.pop(source.name() + "/partition/" + partition, "subscriptionMode=all&consumerGroup=" + group));
    }

    private JsonNode claim(List<String> ids) {
        return post(CLAIM, Map.of("query_id", query, "partition_ids", ids));
    }

    private JsonNode list(Map<String, Object> fields) {
        Map<String, Object> body = new HashMap<>(fields);
        body.put("query_id", query);
        return post(LIST, body);
    }

    private JsonNode post(String path, Map<String, Object> body) {
        Response response = broker.http().post(path, body);
        assertTrue(response.status() < 300, response::text);
        return response.json();
    }

    private static List<String> statuses(JsonNode claim) {
        return claim.findValuesAsText("status");
    }

    private static List<String> ids(JsonNode page) {
        return page.findValuesAsText("partition_id");
    }
}
