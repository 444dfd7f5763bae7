package dev.lockstep.deadletter;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestDatabase;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.IntStream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Replays for the failed group alone, and replays of many. */
@ArquillianTest
@RunAsClient
class ReplayIT {
    private static final Map<String, Object> ONLY_FAILED = Map.of("onlyFailedGroup", true);

    private final Broker broker = Broker.ofTestServer();
    private final String queue = Broker.unique("replayed");

    @Deployment(testable = false)
    static WebArchive war() {
        return LockstepArchive.with();
    }

    /** What a group gets now. It settles all of it. */
    private List<String> read(String group) {
        return Broker.messages(broker.pop(queue, "subscriptionMode=all&autoAck=true&batch=100&consumerGroup=" + group)).stream()
            .map(message -> message.get("transactionId").textValue()).toList();
    }

    /** Makes the group's next message a dead letter. */
    private JsonNode bury(String group) {
        JsonNode message = Broker.messages(broker.pop(queue, "subscriptionMode=all&batch=1&consumerGroup=" + group)).get(0);
        assertEquals(true, broker.ack(message, "dlq").json().at("/0/dlq").booleanValue());
        return message;
    }

    private JsonNode letters() {
        return broker.http().get("/api/v1/dlq?queue=" + queue).json().get("messages");
    }

    private Response replayFirst(Object body) {
        return broker.http().post("/api/v1/dlq/" + letters().at("/0/id").textValue() + "/replay", body);
    }

    @Test
    void givesAMessageToTheFailedGroupAlone() {
        broker.push(queue, "p", "a", 1);
        broker.push(queue, "p", "b", 2);
        bury("billing");
        assertEquals(List.of("b"), read("billing"));
        assertEquals(List.of("a", "b"), read("reports"));

        assertEquals("moved", replayFirst(ONLY_FAILED).json().get("result").textValue());

        assertEquals(3, broker.position("reports", queue, "p"), "the group has nothing to wait for");
        assertEquals(List.of("a"), read("billing"));
        assertEquals(List.of(), read("reports"));
        assertEquals(List.of("a", "b"), read("late"));
        broker.push(queue, "p", "c", 3);
        for (String group : List.of("billing", "reports", "late")) {
            assertEquals(List.of("c"), read(group), group);
            assertEquals(4, broker.position(group, queue, "p"), group);
        }
    }

    /** A group that is behind meets the message later. It passes it, and its position reaches the end. */
    @Test
    void letsAGroupThatIsBehindPass() {
        broker.push(queue, "p", "a", 1);
        broker.push(queue, "p", "b", 2);
        bury("billing");
        JsonNode leased = Broker.messages(broker.pop(queue, "subscriptionMode=all&batch=1&consumerGroup=reports")).get(0);
        replayFirst(ONLY_FAILED);

        broker.ack(leased, "completed");
        assertEquals(List.of("b"), read("reports"));
        assertEquals(List.of(), read("reports"));
        assertEquals(3, broker.position("reports", queue, "p"));
        assertEquals(List.of("b", "a"), read("billing"));
    }

    /** The message may fail again, and its second replay is no duplicate. Pushes of the transactionId are those of the first message. */
    @Test
    void replaysAgainAndAgain() {
        broker.push(queue, "p", "a", 1);
        for (int i = 0; i < 3; i++) {
            assertEquals("a", bury("billing").get("transactionId").textValue());
            assertEquals("moved", replayFirst(ONLY_FAILED).json().get("result").textValue());
        }
        assertEquals("duplicate", broker.push(queue, "p", "a", 1).json().at("/0/status").textValue());
        assertEquals(List.of("a"), read("billing"));
        assertEquals(0, letters().size());
    }

    @Test
    void correctsAPayload() {
        broker.push(queue, "p", "a", Map.of("street", ""));
        bury("billing");
        bury("reports");

        assertEquals("moved", replayFirst(Map.of("onlyFailedGroup", true, "payload", Map.of("street", "Long Street 1"))).json().get("result").textValue());
        assertEquals("{\"street\":\"Long Street 1\"}", Broker.messages(broker.pop(queue, "consumerGroup=reports")).get(0).get("data").toString());
        assertEquals("{\"street\":\"\"}", letters().at("/0/data").toString());
    }

    @Test
    void keepsAMessageWhoseGroupWasDeleted() {
        broker.push(queue, "p", "a", 1);
        bury("gone");
        broker.http().delete("/api/v1/consumer-groups/gone/queues/" + queue);

        assertEquals(409, replayFirst(ONLY_FAILED).status());
        assertEquals(400, replayFirst(Map.of("onlyFailedGroup", true, "partition", "q")).status());
        assertEquals(1, letters().size());
        assertEquals(409, replayFirst(Map.of()).status());
        assertEquals("moved", replayFirst(Map.of("onlyFailedGroup", false)).json().get("result").textValue());
        assertEquals(2, read("other").size());
    }

    @ParameterizedTest
    @ValueSource(strings = {"alone", "by its address", "into its own partition", "by a filter"})
    void givesAMessageToTheFailedGroupByDefault(String how) {
        broker.push(queue, "p", "a", 1);
        JsonNode failed = bury("mail");
        assertEquals(List.of("a"), read("billing"));
        String id = "dlq:" + letters().at("/0/id").textValue();

        Response replay = switch (how) {
            case "alone" -> replayFirst(null);
            case "by its address" -> broker.http().post("/api/v1/messages/" + failed.get("partitionId").asText() + "/a/retry", Map.of());
            case "into its own partition" -> replayFirst(Map.of("queue", queue, "partition", "p"));
            default -> broker.http().post("/api/v1/dlq/replay", Map.of("queue", queue));
        };

        assertEquals(200, replay.status(), replay::text);
        assertEquals(List.of(id), read("mail"));
        assertEquals(List.of(), read("billing"));
    }

    @Test
    void givesAMessageInAnotherPartitionToAllGroups() {
        broker.push(queue, "p", "a", 1);
        bury("mail");
        assertEquals(List.of("a"), read("billing"));

        String id = replayFirst(Map.of("partition", "other")).json().at("/replayedAs/transaction_id").textValue();

        assertEquals(List.of(List.of(id), List.of(id)), List.of(read("mail"), read("billing")));
    }

    @Test
    void skipsWhatCannotBeReplayedAndSaysWhy() {
        broker.push(queue, "p", "a", 1);
        bury("gone");
        bury("billing");
        bury("reports");
        broker.http().delete("/api/v1/consumer-groups/gone/queues/" + queue);
        Map<String, Object> request = Map.of("queue", queue, "limit", 2, "onlyFailedGroup", true);

        JsonNode first = broker.http().post("/api/v1/dlq/replay", request).json();
        assertEquals(List.of(3, 1, 1, 1), List.of(first.get("matched").asInt(), first.get("done").asInt(), first.get("failed").asInt(),
            first.get("remaining").asInt()));
        assertEquals("[{\"error\":\"the group gone does not exist any more: replay the message for all groups, with onlyFailedGroup false\",\"count\":1}]",
            first.get("failures").toString());
        JsonNode second = broker.http().post("/api/v1/dlq/replay", Map.of("queue", queue, "after", first.get("next"), "onlyFailedGroup", true)).json();
        assertEquals(List.of(1, 1, 0), List.of(second.get("matched").asInt(), second.get("done").asInt(), second.get("failed").asInt()));
        assertNull(second.get("next"));
        assertEquals(1, letters().size());
    }

    @Test
    void changesSingleDeadLetters() {
        broker.push(queue, "p", "a", 1);
        List.of("one", "two", "three").forEach(this::bury);
        List<JsonNode> ids = List.of(letters().at("/0/id"), letters().at("/2/id"));

        assertEquals(2, broker.http().post("/api/v1/dlq/delete", Map.of("ids", ids)).json().get("done").asInt());
        assertEquals("two", letters().at("/0/consumerGroup").textValue());
        assertEquals(1, letters().size());

        assertEquals(200, broker.http().post("/api/v1/dlq/replay", Map.of("ids", Collections.nCopies(1000, UUID.randomUUID()))).status());
        assertEquals(400, broker.http().post("/api/v1/dlq/replay", Map.of("ids", Collections.nCopies(1001, UUID.randomUUID()))).status());
        assertEquals(400, broker.http().post("/api/v1/dlq/replay", Map.of("ids", List.of())).status());
        assertEquals(400, broker.http().post("/api/v1/dlq/replay", Map.of("queue", queue, "after", "yesterday")).status());
    }

    /** Pushes the numbers from 0, each with a line break in its payload, and makes them dead letters of billing. */
    private void buryMany(int count) {
        broker.push(IntStream.range(0, count).mapToObj(i -> Broker.item(queue, "p", "m" + i, new RawValue("[\n" + i + ".0]"))).toList());
        broker.http().post("/api/v1/ack/batch", Map.of("consumerGroup", "billing", "acknowledgments",
            Broker.messages(broker.pop(queue, "subscriptionMode=all&consumerGroup=billing&batch=" + count)).stream()
                .map(message -> Map.of("transactionId", message.get("transactionId"), "partitionId", message.get("partitionId"),
                    "leaseId", message.get("leaseId"), "status", "dlq")).toList()));
    }

    /** Without a count, it is the {@code next} of a node of format 3. */
    @Test
    void aCountThatIsOutOfDateNeitherEndsNorProlongsABulkCall() {
        buryMany(5);
        String place = deleteOneAfter(null).get("next").asText().replaceFirst("/4$", "");

        assertEquals(3, deleteOneAfter(place).get("remaining").asInt());
        assertEquals(1, deleteOneAfter(place + "/1").get("remaining").asInt());
        assertEquals(8, deleteOneAfter(place + "/9").get("remaining").asInt());
        assertEquals("{\"matched\":1,\"done\":1,\"failed\":0,\"failures\":[],\"remaining\":0}", deleteOneAfter(place + "/8").toString());
        assertEquals("after must be the next of an earlier response", deleteOneAfter(place + "/-1").get("error").asText());
    }

    private JsonNode deleteOneAfter(String after) {
        return broker.http().post("/api/v1/dlq/delete",
            after == null ? Map.of("queue", queue, "limit", 1) : Map.of("queue", queue, "limit", 1, "after", after)).json();
    }

    @Test
    void replaysManyInOneTransactionAndInTheirOrder() {
        buryMany(100);
        List<String> pushed = read("reports");

        assertEquals(100, replayAll().get("done").asInt());

        assertEquals(1, TestDatabase.ofTestServer().number("""
            select count(distinct m.xmin::text) from lockstep.message m join lockstep.partition p on p.id = m.partition_id
            join lockstep.queue q on q.id = p.queue_id where q.name = ? and m.only_group is not null""", queue));
        assertEquals(200, broker.position("reports", queue, "p"));
        assertEquals(pushed, read("billing"));
    }

    @Test
    void replaysDeadLettersThatShareATransactionId() {
        broker.http().post("/api/v1/configure", Map.of("queue", queue, "dedupWindowSeconds", 0));
        for (int i = 0; i < 2; i++) {
            broker.push(queue, "p", "a", i);
            bury("billing");
        }
        assertEquals(2, replayAll().get("done").asInt());
        assertEquals(List.of("a", "a"), read("billing"));
    }

    private JsonNode replayAll() {
        return broker.http().post("/api/v1/dlq/replay", Map.of("queue", queue, "onlyFailedGroup", true)).json();
    }

    @Test
    void exportsEachDeadLetterAsOneLine() {
        buryMany(1001);
        String route = "/api/v1/dlq/export?queue=" + queue;
        List<String> lines = broker.http().get(route).text().lines().toList();

        assertEquals(1001, lines.size());
        IntStream.range(0, 1001).forEach(i -> assertTrue(lines.get(i).contains("\"payload\":[" + i + ".0]"), lines.get(i)));
        assertEquals("", broker.http().get(route + "&consumerGroup=other").text());
        assertEquals(400, broker.http().get(route + "&to=never").status());
    }
}
