package dev.lockstep.browse;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What operators see of a work queue. Of its messages, 0 and 4 have failed, 1 and 3 are settled, 2 is leased, 5 is new. */
@ArquillianTest
@RunAsClient
class WorkQueueViewsIT {
    private static final String OF_QUEUE =
        " where partition_id in (select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?)";

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String queue = Broker.unique("views");
    private List<JsonNode> popped;
    private String partition;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @BeforeEach
    void work() {
        configure(Map.of("ordered", false, "retryBackoff", Map.of("initialMs", 600_000)));
        push(0, 6);
        popped = pop("g", 5);
        partition = popped.get(0).get("partitionId").asText();
        List.of(0, 4).forEach(n -> broker.http().post("/api/v1/ack", Map.of("transactionId", "m" + n, "partitionId", partition,
            "leaseId", popped.get(n).get("leaseId"), "consumerGroup", "g", "status", "failed", "error", "broken " + n)));
        List.of(1, 3).forEach(n -> broker.ack(popped.get(n), "completed"));
    }

    @AfterEach
    void leaveNothingThatNeedsAttention() {
        broker.http().delete("/api/v1/resources/queues/" + queue);
    }

    private void configure(Map<String, Object> options) {
        assertEquals(200, broker.http().post("/api/v1/configure", Map.of("queue", queue, "options", options)).status());
    }

    private void push(int from, int to) {
        broker.push(IntStream.range(from, to).mapToObj(n -> Broker.item(queue, null, "m" + n, n)).toList());
    }

    private List<JsonNode> pop(String group, int batch) {
        return Broker.messages(broker.pop(queue, "subscriptionMode=all&consumerGroup=" + group + "&batch=" + batch));
    }

    private JsonNode get(String path) {
        Http.Response response = broker.http().get("/api/v1/" + path);
        assertEquals(200, response.status(), response::text);
        return response.json();
    }

    private static String at(JsonNode node, String... paths) {
        return Stream.of(paths).map(path -> node.at("/" + path).asText()).collect(Collectors.joining(" "));
    }

    private void assertListed(String status, String... ids) {
        String path = "messages?queue=" + queue + "&status=" + status;
        assertEquals(List.of(ids), get(path).findValuesAsText("transactionId"), status);
        for (int i = 0; i < ids.length; i++) {
            assertEquals(ids[i] + " " + status, at(get(path + "&limit=1&offset=" + i), "messages/0/transactionId", "messages/0/status"));
        }
    }

    @Test
    void listsEachMessageByItsOwnState() {
        assertListed("pending", "m5", "m4", "m0");
        assertListed("processing", "m2");
        assertListed("completed", "m3", "m1");
        assertEquals("processing", at(get("messages/search?text=2&queue=" + queue), "messages/0/status"));

        broker.ack(pop("h", 3).get(1), "completed");
        assertListed("pending", "m5", "m4", "m3");
        assertListed("processing", "m2", "m0");
        assertListed("completed", "m1");
    }

    @Test
    void listsWhatWasSettledAheadAndWhatHasLostItsLease() {
        push(6, 8);
        database.execute("update lockstep.message set priority = 9" + OF_QUEUE + " and message_offset = 7", queue);
        broker.ack(pop("g", 1).get(0), "completed");
        database.execute("update lockstep.open_message set due_at = now()" + OF_QUEUE, queue);
        assertListed("pending", "m6", "m5", "m4", "m2", "m0");
        assertListed("processing");
        assertListed("completed", "m7", "m3", "m1");
    }

    @Test
    void showsTheAttemptsOfAMessage() {
        JsonNode failed = get("messages/" + partition + "/m4").at("/consumerGroups/0");
        assertEquals("false 1 1 broken 4", at(failed, "consumed", "deliveries", "lastError/attempt", "lastError/error"));
        assertTrue(failed.hasNonNull("nextAttemptAt"));
        assertTrue(get("messages/" + partition + "/m2").at("/consumerGroups/0").hasNonNull("leaseExpiresAt"));
    }

    @Test
    void showsAPartitionOnWhichNothingBlocks() {
        JsonNode group = get("resources/partitions/" + partition).at("/groups/0");
        assertEquals("leased 4 1 2", at(group, "state", "waiting", "work/leased", "work/retrying"));
        assertEquals(List.of("m0", "m2", "m4"), group.findValuesAsText("transactionId"));
        assertFalse(group.hasNonNull("blockedBy"));

        push(6, 40);
        pop("g", 40);
        assertEquals(25, get("resources/partitions/" + partition).at("/groups/0").path("work").path("messages").size());
    }

    @Test
    void showsThatItsLeasesUseUpALimit() {
        broker.ack(popped.get(2), "completed");
        configure(Map.of("maxLeased", 1));
        assertEquals(1, pop("g", 1).size());
        broker.push(queue, "named", "n", 1);
        String named = at(get("resources/partitions?partition=named&queue=" + queue), "partitions/0/partitionId");
        assertEquals("limited", at(get("resources/partitions/" + named), "groups/0/state"));
    }

    @Test
    void countsLeasesAndSettledMessages() {
        pop("g", 1);
        assertEquals("2 2 2", at(get("analytics/worker-metrics?queue=" + queue), "leases", "messages", "workers/0/totalConsumed"));
        assertEquals("2", at(get("resources/queues/" + queue), "partitions/0/cursor/totalConsumed"));
        assertEquals("2", at(get("status/analytics?queue=" + queue), "totals/consumed"));
        assertEquals("true broken 4", at(get("consumer-groups/g").get(queue), "partitions/0/leaseActive", "partitions/0/lastError"));
    }

    @Test
    void aBackOffIsUrgentOnlyWhenNobodyTakesTheMessageAfterIt() {
        broker.ack(popped.get(2), "completed");
        broker.ack(pop("g", 1).get(0), "completed");
        database.execute("update lockstep.message set created_at = now() - interval '1 hour'" + OF_QUEUE, queue);
        database.execute("update lockstep.cursor set last_consumed_at = now() - interval '1 hour'" + OF_QUEUE, queue);
        database.execute("update lockstep.open_message set failures = 2" + OF_QUEUE + " and message_offset = 4", queue);
        awaitAttention("retrying notice broken 4");
        database.execute("update lockstep.open_message set due_at = now() - interval '10 minutes'" + OF_QUEUE, queue);
        awaitAttention("stuck urgent null");
    }

    private void awaitAttention(String expected) {
        Awaitility.await().untilAsserted(
            () -> assertEquals(expected, at(get("attention?queue=" + queue).at("/items/0"), "kind", "severity", "error")));
    }
}
