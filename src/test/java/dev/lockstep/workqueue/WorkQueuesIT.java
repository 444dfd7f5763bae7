package dev.lockstep.workqueue;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.BackgroundJobs;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Leases;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TestQueue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Queues with {@code ordered: false} over HTTP, together with the other options of a queue. */
@ArquillianTest
@RunAsClient
class WorkQueuesIT {
    private static final String EXPIRED = "The message expired before it was delivered";
    private static final String GROUP = "consumerGroup=g&subscriptionMode=all";

    private final Broker broker = Broker.ofTestServer();
    private final Http http = broker.http();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String queue = Broker.unique("work");

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @BeforeEach
    void create() {
        assertEquals(200, configure(Map.of("ordered", false)));
    }

    private int configure(Map<String, Object> options) {
        return http.post("/api/v1/configure", Map.of("queue", queue, "options", options)).status();
    }

    private void push(int... payloads) {
        assertEquals(201, broker.push(IntStream.of(payloads).mapToObj(n -> Broker.item(queue, null, "m" + n, n)).toList()).status());
    }

    private List<JsonNode> pop(String more) {
        return Broker.messages(broker.pop(queue, GROUP + "&" + more));
    }

    private JsonNode one() {
        return pop("batch=1").get(0);
    }

    private static List<Integer> data(List<JsonNode> messages) {
        return messages.stream().map(message -> message.get("data").asInt()).toList();
    }

    private boolean ack(JsonNode message, String status) {
        return broker.ack(message, status).json().at("/0/success").asBoolean();
    }

    private Http.Response ack(JsonNode message, String status, Object delayMillis) {
        return http.post("/api/v1/ack", Map.of("transactionId", message.get("transactionId"), "partitionId", message.get("partitionId"),
            "leaseId", message.get("leaseId"), "consumerGroup", "g", "status", status, "delayMs", delayMillis));
    }

    private long depth() {
        return http.get("/api/v1/resources/queues/" + queue + "/depth?group=g").json().get("pending").asLong();
    }

    private List<String> deadLetters() {
        return database.texts("""
            select d.payload || ' ' || d.error from lockstep.dead_letter d join lockstep.queue q on q.id = d.queue_id
            where q.name = ? order by 1""", queue);
    }

    @Test
    void concurrentPopsEachGetAMessageOfTheirOwn() {
        push(IntStream.range(0, 60).toArray());
        List<JsonNode> all = Stream.generate(() -> broker.popAsync(queue, GROUP + "&batch=2")).limit(30).toList().stream()
            .flatMap(pop -> Broker.messages(pop.join()).stream()).toList();
        assertEquals(IntStream.range(0, 60).boxed().toList(), data(all).stream().sorted().toList());
        assertEquals(60, depth());
        assertTrue(all.parallelStream().allMatch(message -> ack(message, "completed")));
        assertEquals(0, depth());
    }

    @Test
    void onePushServesAllPopsThatWait() {
        List<CompletableFuture<Http.Response>> pops = Stream.generate(() -> broker.popAsync(queue, GROUP + "&batch=1&wait=true")).limit(4)
            .toList();
        push(0, 1, 2, 3);
        assertEquals(4, pops.stream().flatMap(pop -> data(Broker.messages(pop.join())).stream()).distinct().count());
    }

    @Test
    void anAckSettlesItsMessageAloneAndALostLeaseNothing() {
        push(0, 1, 2);
        List<JsonNode> late = pop("leaseSeconds=600");
        assertTrue(ack(late.get(2), "completed"));
        assertTrue(ack(late.get(2), "completed"), "a repetition");
        assertEquals(2, depth());
        Leases.end(queue);
        List<JsonNode> again = pop("wait=true");
        assertEquals(List.of(0, 1), data(again));
        assertEquals(2, again.get(0).get("deliveryAttempt").asInt());
        assertFalse(ack(late.get(0), "completed"));
        assertEquals("rejected_ack", broker.commit(new StepRequest().ack(late.get(0))).json().get("reason").asText());
        assertTrue(broker.commit(new StepRequest().ack(again.get(0))).json().get("success").asBoolean());
        assertEquals("rejected_ack", broker.commit(new StepRequest().ack(again.get(0))).json().get("reason").asText());
        assertTrue(http.post("/api/v1/ack", Map.of("transactionId", "m1", "partitionId", again.get(1).get("partitionId"),
            "consumerGroup", "g")).json().at("/0/success").asBoolean(), "without a lease");
        assertEquals(0, depth());
    }

    @ParameterizedTest
    @ValueSource(strings = {"completed", "failed"})
    void anAckWithoutALeaseMeansTheLeasedOneOfTwoMessagesWithOneId(String status) {
        TestQueue twins = new TestQueue("ordered", false, "dedupWindowSeconds", 0, "retryLimit", 0);
        twins.push("waits", "transactionId", "same");
        twins.push("leased", "transactionId", "same");
        twins.ack(twins.one(), "retry", "delayMs", 600_000);
        assertTrue(twins.ack(twins.one(), status, "leaseId", ""));
        twins.age(Duration.ofHours(1));
        assertEquals(List.of("waits"), twins.drain("g"));
    }

    @Test
    void eachMessageHasItsOwnAttemptsAndCanBeReplayed() {
        configure(Map.of("retryLimit", 1));
        push(0, 1);
        pop("").forEach(message -> ack(message, "failed"));
        List<JsonNode> again = pop("");
        ack(again.get(0), "failed");
        ack(again.get(1), "retry");
        assertEquals(List.of("0 Retries exhausted"), deadLetters());
        String letter = http.get("/api/v1/dlq?queue=" + queue).json().at("/messages/0/id").asText();
        http.post("/api/v1/dlq/" + letter + "/replay", Map.of("onlyFailedGroup", true));
        List<JsonNode> last = pop("");
        assertEquals(List.of(1, 0), data(last));
        assertTrue(last.stream().allMatch(message -> ack(message, "completed")));
        assertEquals(List.of(0, 1), data(broker.drain(queue)));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFailedMessageBacksOff(boolean ordered) {
        configure(Map.of("ordered", ordered, "retryBackoff", Map.of("initialMs", 600_000)));
        push(0);
        JsonNode first = one();
        assertEquals(400, ack(first, "failed", -1).status());
        assertEquals(400, ack(first, "failed", 9_007_199_254_741L).status());
        ack(first, "failed", 50);
        ack(pop("wait=true").get(0), "retry");
        ack(one(), "failed");
        push(1);
        assertEquals(ordered ? List.of() : List.of(1), data(pop("")));
        http.post("/api/v1/resources/partitions/" + first.get("partitionId").asText() + "/retry", Map.of("consumerGroup", "g"));
        assertEquals(200, ack(one(), "retry", 9_007_199_254_740L).status());
        assertEquals(List.of(), pop(""));
    }

    @Test
    void aNamedPartitionKeepsItsOrder() {
        push(0);
        broker.push(List.of(Broker.item(queue, "p", null, 1), Broker.item(queue, "p", null, 2)));
        assertEquals(Set.of(0, 1), Set.copyOf(data(List.of(one(), one()))));
        assertEquals(List.of(), pop(""));
    }

    @Test
    void aHigherPriorityComesFirstAndAnExpiredMessageNever() {
        List<Map<String, Object>> items = IntStream.range(0, 7).mapToObj(n -> Broker.item(queue, null, "m" + n, n)).toList();
        Map.of(0, 0, 3, 9, 4, 4, 6, 9).forEach((n, priority) -> items.get(n).put("priority", priority));
        List.of(1, 6).forEach(n -> items.get(n).put("ttlMs", 1));
        assertEquals(201, broker.push(items).status());
        Awaitility.await().until(() -> database.number("select count(*) from lockstep.message where expires_at > clock_timestamp()"
            + " and expires_at < clock_timestamp() + interval '1 second'") == 0);
        assertTrue(ack(one(), "completed"));
        assertEquals(4, depth());
        assertEquals(List.of(2, 4, 5, 0), data(List.of(one(), one(), one(), one())));
        assertEquals(4, depth());
        assertEquals(List.of("1 " + EXPIRED, "6 " + EXPIRED), deadLetters());
    }

    @Test
    void aStepPopsTheNextMessageAndALeaseIsExtended() {
        push(0, 1);
        JsonNode next = broker.commit(new StepRequest().ack(one()).pop(queue, "g")).json().at("/pop/messages/0");
        assertEquals(1, next.get("data").asInt());
        String extend = "/api/v1/lease/" + next.get("leaseId").asText() + "/extend";
        assertTrue(http.post(extend, Map.of("seconds", 90_000)).json().get("success").asBoolean());
        assertEquals(1, database.number("select count(*) from lockstep.open_message where lease_id = ?::uuid and due_at > now() + '1 day'",
            next.get("leaseId").asText()));
        ack(next, "completed");
        assertFalse(http.post(extend, Map.of()).json().get("success").asBoolean());
    }

    @Test
    void theOrderEndsAtAnyTimeAndComesBackWhenNothingIsOpen() {
        configure(Map.of("ordered", true));
        push(0, 1, 2, 3, 4);
        List<JsonNode> before = pop("batch=2");
        configure(Map.of("ordered", false));
        JsonNode after = one();
        assertEquals(2, after.get("data").asInt());
        assertTrue(ack(before.get(1), "completed") && ack(after, "completed"));
        assertEquals(409, configure(Map.of("ordered", true)));
        assertTrue(ack(before.get(0), "completed"));
        assertEquals(200, configure(Map.of("ordered", true)));
        assertEquals(3, one().get("data").asInt());
        assertEquals(List.of(), pop(""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"seek", "position", "deletion"})
    void aNewPositionEndsLeasesAndRetries(String way) {
        push(0, 1);
        List<JsonNode> before = pop("");
        ack(before.get(1), "failed", 600_000);
        switch (way) {
            case "seek" -> http.post("/api/v1/consumer-groups/g/queues/" + queue + "/seek", Map.of("timestamp", "2020-01-01T00:00:00Z"));
            case "position" -> broker.commit(new StepRequest().position(queue, "g", "Default", 0));
            default -> http.delete("/api/v1/consumer-groups/g/queues/" + queue);
        }
        assertFalse(ack(before.get(0), "completed"));
        assertEquals(List.of(0, 1), data(pop("")));
    }

    @Test
    void limitsAndPausesHold() {
        configure(Map.of("maxLeased", 2));
        push(0, 1, 2, 3);
        JsonNode first = one();
        assertEquals(List.of(1), data(pop("")));
        assertEquals(List.of(), pop(""));
        String pause = http.post("/api/v1/pauses", Map.of("queue", queue)).json().get("id").asText();
        ack(first, "completed");
        assertEquals(List.of(), pop(""));
        http.delete("/api/v1/pauses/" + pause);
        assertEquals(List.of(2), data(pop("")));
    }

    @Test
    void onlyTheExpiredLeaseOfASingleMessageCountsAgainstIt() {
        configure(Map.of("maxDeliveries", 1));
        push(0, 1);
        pop("leaseSeconds=1");
        assertEquals(List.of(0), data(pop("leaseSeconds=1&wait=true")));
        assertTrue(ack(one(), "completed"));
        Awaitility.await().until(() -> pop("").isEmpty()
            && deadLetters().equals(List.of("0 Deliveries without an ack: 1. The consumer crashed, or its lease expired")));
    }

    @Test
    void retentionOfCompletedMessagesKeepsAnOpenOne() {
        configure(Map.of("retentionEnabled", true, "completedRetentionSeconds", 1));
        push(0, 1, 2);
        List<JsonNode> all = pop("");
        ack(all.get(1), "failed", 600_000);
        ack(all.get(2), "completed");
        ack(all.get(0), "completed");
        assertEquals(1, Awaitility.await().until(() -> {
            BackgroundJobs.ofTestServer().runOnce("retention");
            return database.number("select log_start from lockstep.partition where id = ?", all.get(0).get("partitionId").asLong());
        }, start -> start > 0));
    }

    @Test
    void conflationAndStreamsAreRefused() {
        assertEquals(400, broker.pop(queue, GROUP + "&conflation=true").status());
        Http.Response stream = http.post("/streams/v1/queries", Map.of("name", queue, "source_queue", queue, "config_hash", "h"));
        assertTrue(stream.status() == 400 && stream.text().contains("needs order"), stream.text());
        push(0, 1);
        assertEquals(List.of(0, 1), data(pop("")));
    }

    @Test
    void aBatchIsFullAlsoOfMessagesWithoutATransactionId() {
        broker.push(IntStream.range(0, 3).mapToObj(n -> Broker.item(queue, null, null, n)).toList());
        assertEquals(List.of(0, 1, 2), data(pop("batch=3")));
    }
}
