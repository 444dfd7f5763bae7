package dev.lockstep.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.StepRequest;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** No consumer gets a payload that the node cannot decrypt. Here an envelope names a missing key for a while. */
interface PayloadsWithoutKey extends OperatedServer {
    String MISSING_ID = "0000aaaa";
    String GROUP = "consumerGroup=g&subscriptionMode=all&";
    String IN_QUEUE = """
        \spartition_id in (select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ?)""";

    @ParameterizedTest
    @ValueSource(strings = {"", "autoAck=true&", "where=data%20exists&", "wait=true&timeout=200&"})
    default void anOrderedPartitionStopsBeforeIt(String options) throws IOException {
        String queue = sealedQueue(Map.of("maxDeliveries", 1, "retryLimit", 0, "maxLeased", 3));
        push(queue, "p", 0, 1, 2, 3);
        loseKey(queue, "message_offset = 2");

        List<JsonNode> before = popped(queue, options + "batch=10");
        assertEquals(List.of("0", "1"), data(before));
        complete(before);
        assertEquals(List.of(), popped(queue, options + "batch=10"));
        assertEquals(List.of(), popped(queue + "/partition/p", options + "batch=10"));
        assertEquals(2, broker().position("g", queue, "p"));
        awaitTold(queue, "Add the key with the id " + MISSING_ID);
        assertTrue(Files.readString(server().log()).contains("No key opens a payload"));

        findKey(queue);
        List<JsonNode> rest = popped(queue + "/partition/p", options + "batch=10");
        assertEquals(List.of("2", "3"), data(rest));
        assertEquals(1, rest.get(0).get("deliveryAttempt").asInt());
    }

    @Test
    default void itKeepsTheAttemptsThatItHad() {
        String queue = sealedQueue(Map.of());
        push(queue, "p", 0);
        broker().ack(popped(queue, "").get(0), "failed");
        loseKey(queue, "true");
        assertEquals(List.of(), popped(queue + "/partition/p", ""));
        assertEquals(List.of(), popped(queue + "/partition/p", "autoAck=true"));

        findKey(queue);
        JsonNode again = popped(queue + "/partition/p", "").get(0);
        assertEquals(List.of(2, 1), List.of(again.get("deliveryAttempt").asInt(), again.get("failedAttempts").asInt()));
    }

    @Test
    default void otherPartitionsAreServedAndAStepCommits() {
        String queue = sealedQueue(Map.of());
        IntStream.range(0, 60).forEach(i -> push(queue, "a" + i, "lost"));
        loseKey(queue, "true");
        JsonNode step = broker().commit(new StepRequest().push(queue, "z", "t", 0).pop(queue, "g")).json();
        assertTrue(step.get("success").asBoolean(), step.toString());
        assertFalse(step.toString().contains("authTag"), step.toString());

        assertEquals(List.of("0"), data(popped(queue, "batch=1&autoAck=true")));
        IntStream.range(0, 8).forEach(i -> push(queue, "z" + i, 1));
        assertEquals(8, IntStream.range(0, 8).mapToObj(i -> broker().popAsync(queue, GROUP + "batch=1&wait=true")).toList().stream()
            .filter(pop -> data(Broker.messages(pop.join())).equals(List.of("1"))).count());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    default void aStepThatPopsBehindItsAckKeepsTheAck(boolean isOrdered) {
        String queue = sealedQueue(Map.of("ordered", isOrdered));
        push(queue, "Default", 0, 1);
        loseKey(queue, "message_offset = 1");
        JsonNode step = broker().commit(new StepRequest().ack(popped(queue, "batch=1").get(0)).pop(queue, "g")).json();
        assertTrue(step.get("success").asBoolean(), step.toString());
        assertEquals(List.of(), step.findValues("data"));

        findKey(queue);
        List<JsonNode> rest = popped(queue, "batch=10&wait=true");
        assertEquals(List.of("1"), data(rest));
        assertEquals(1, rest.get(0).get("deliveryAttempt").asInt());
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    default void aSkipOrSeekLetsThePartitionGoOnAtOnce(boolean skips) {
        String queue = sealedQueue(Map.of());
        broker().push(queue, "p", "lost", 0);
        push(queue, "p", 1);
        loseKey(queue, "message_offset = 0");
        // long enough for the node to look only every few seconds
        assertEquals(List.of(), popped(queue, "wait=true&timeout=3500"));

        long partition = partitionId(queue, "p");
        String second = database().text("select to_json(created_at) #>> '{}' from lockstep.message"
            + " where message_offset = 1 and partition_id = ?", partition);
        assertOk(skips ? server().http().post("/api/v1/resources/partitions/" + partition + "/skip",
                Map.of("consumerGroup", "g", "transactionId", "lost"))
            : server().http().post("/api/v1/consumer-groups/g/queues/" + queue + "/seek", Map.of("timestamp", second)));
        assertEquals(List.of("1"), data(popped(queue, "")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "autoAck=true&", "where=data%20exists&"})
    default void aWorkQueuePassesIt(String options) {
        String queue = sealedQueue(Map.of("ordered", false, "maxDeliveries", 1, "maxLeased", 1000));
        push(queue, "Default", IntStream.range(0, 303).boxed().toArray());
        assertEquals(201, broker().push(List.of(Map.of("queue", queue, "payload", 303, "priority", 9))).status());
        loseKey(queue, "message_offset not in (0, 301, 302)");

        for (String expected : List.of("0", "301", "302")) {
            List<JsonNode> one = popped(queue, options + "batch=1");
            assertEquals(List.of(expected), data(one));
            complete(one);
        }
        assertEquals(List.of(), popped(queue, options + "batch=1"));

        findKey(queue);
        List<JsonNode> rest = new ArrayList<>();
        eventually().until(() -> {
            rest.addAll(popped(queue, options + "batch=1000"));
            return rest.size() >= 301;
        });
        assertEquals(301, data(rest).stream().distinct().count());
        assertTrue(rest.stream().allMatch(job -> job.get("deliveryAttempt").asInt() == 1));
    }

    @Test
    default void aWorkQueueThatIsOrderedAgainStopsBeforeIt() {
        String queue = sealedQueue(Map.of("ordered", false));
        push(queue, "Default", 0, 1, 2);
        loseKey(queue, "true");
        assertEquals(List.of(), popped(queue, "batch=3"));
        findKey(queue);
        loseKey(queue, "message_offset = 1");
        configure(queue, Map.of("ordered", true));
        assertEquals(List.of("0"), data(popped(queue, "autoAck=true&wait=true")));
        assertEquals(List.of(), popped(queue + "/partition/Default", "autoAck=true"));

        findKey(queue);
        assertEquals(List.of("1"), data(popped(queue + "/partition/Default", "autoAck=true")));
    }

    @Test
    default void aRetryGetsPastThoseThatWerePassed() {
        String queue = sealedQueue(Map.of("ordered", false));
        push(queue, "Default", IntStream.range(0, 51).boxed().toArray());
        loseKey(queue, "message_offset < 50");
        broker().ack(popped(queue, "batch=1").get(0), "failed");
        database().execute("update lockstep.open_message set after_delay = true where message_offset = 50 and" + IN_QUEUE, queue);

        assertEquals(List.of("50"), data(popped(queue, "batch=1&wait=true")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    default void aWaitingPopDoesNotSpin(boolean isOrdered) {
        String queue = sealedQueue(Map.of("ordered", isOrdered));
        push(queue, "Default", IntStream.range(0, 100).boxed().toArray());
        loseKey(queue, "true");
        assertEquals(List.of(), popped(queue, "batch=1"));
        database().execute("""
            create table looks (partition_id bigint);
            create function count_look() returns trigger language plpgsql as
                $$ begin insert into public.looks values (new.partition_id); return new; end $$;
            create trigger count_look after update on lockstep.cursor for each row execute function count_look()""");
        try {
            assertEquals(List.of(), popped(queue, "batch=1&wait=true&timeout=2000"));
            long writes = database().number("select count(*) from looks where" + IN_QUEUE, queue);
            assertTrue(writes < 30, writes + " writes of the cursor");
        } finally {
            database().execute("drop function count_look cascade; drop table looks");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    default void aFilterJudgesItOnceTheKeyIsThere(boolean isOrdered) {
        String queue = sealedQueue(Map.of("ordered", isOrdered));
        String filter = "where=data.n%20%3E%200&batch=10&autoAck=true";
        push(queue, "Default", Map.of("n", 1), Map.of("n", 0), Map.of("n", 2));
        loseKey(queue, "message_offset > 0");
        assertEquals(List.of("{\"n\":1}"), data(popped(queue, filter)));
        assertEquals(List.of(), popped(queue, filter));

        findKey(queue);
        assertEquals(List.of("{\"n\":2}"), data(popped(queue, filter + "&wait=true&timeout=30000")));
    }

    /** As a JMS consumer with a selector does. */
    @Test
    default void whoPeeksAndTakesGetsPastIt() {
        String queue = sealedQueue(Map.of("ordered", false));
        push(queue, "Default", IntStream.range(0, 601).boxed().toArray());
        loseKey(queue, "message_offset < 600");

        List<Long> tried = List.of();
        JsonNode taken;
        do {
            List<Long> offsets = server().http().post("/api/v1/pull/peek", Map.of("queue", queue, "deliverable", true)).json()
                .findValues("offset").stream().map(JsonNode::asLong).limit(64).toList();
            assertFalse(offsets.isEmpty() || offsets.equals(tried), offsets.toString());
            tried = offsets;
            taken = server().http().post("/api/v1/pull/take", Map.of("queue", queue, "offsets", offsets)).json().get("messages");
        } while (taken.isEmpty());
        assertEquals("600", taken.at("/0/data").toString());
    }

    @Test
    default void whoPeeksIsNotOfferedItAgain() {
        String queue = sealedQueue(Map.of());
        List.of("a", "b").forEach(partition -> push(queue, partition, 0));
        loseKey(queue, "true");
        push(queue, "c", 1);
        assertEquals(List.of("a", "b", "c"), deliverablePartitions(queue));
        assertEquals("[]", server().http().post("/api/v1/pull/take", Map.of("queue", queue, "partition", "a", "offsets", List.of(0)))
            .json().get("messages").toString());
        assertEquals(List.of("c"), deliverablePartitions(queue));

        findKey(queue);
        assertEquals(List.of("a", "b", "c"), deliverablePartitions(queue));
    }

    private List<String> deliverablePartitions(String queue) {
        return server().http().post("/api/v1/pull/peek", Map.of("queue", queue, "partition", "", "deliverable", true)).json()
            .findValuesAsText("partition");
    }

    @ParameterizedTest
    @ValueSource(strings = {"scripted", "regular", "quiet-lists"})
    default void aHandlerWaitsForIt(String queue) {
        String partition = Broker.unique("p");
        Map<String, Object> script = Map.of("attempts", List.of(List.of("completed")));
        String mark = "update lockstep.message set encrypted = ? where message_offset = 2 and partition_id = ?";
        maintain("/pop", true);
        try {
            push(queue, partition, script, script, script, script);
            database().execute(mark, true, partitionId(queue, partition));
        } finally {
            maintain("/pop", false);
        }
        awaitTold(queue, database().text("select message_id::text from lockstep.message where encrypted and partition_id = ?",
            partitionId(queue, partition)));
        eventually().atMost(Duration.ofSeconds(15)).during(Duration.ofMillis(500))
            .untilAsserted(() -> assertEquals(2, broker().position("workers", queue, partition)));

        database().execute(mark, false, partitionId(queue, partition));
        eventually().untilAsserted(() -> assertEquals(4, broker().position("workers", queue, partition)));
        assertEquals(0, database().number("select count(*) from lockstep.dead_letter where partition_id = ?",
            partitionId(queue, partition)));
    }

    @Test
    default void aFetchStopsBeforeIt() {
        String queue = sealedQueue(Map.of());
        push(queue, "p", 0, 1, 2);
        loseKey(queue, "message_offset = 1");

        JsonNode entries = server().http().post("/api/v1/fetch", Map.of("entries",
            LongStream.range(0, 3).mapToObj(offset -> Map.of("queue", queue, "partition", "p", "offset", offset)).toList()))
            .json().get("entries");
        assertEquals(List.of("[0] ", "[] UNREADABLE_PAYLOAD", "[2] "),
            entries.valueStream().map(entry -> entry.findValues("payload") + " " + entry.path("error").asText()).toList());
    }

    /** A node without the key fires a timer without a look at its bytes. */
    @Test
    default void whatDecryptsIsDeliveredThoughItIsNoJson() {
        String queue = sealedQueue(Map.of());
        server().http().post("/api/v1/timers", List.of(Map.of("op", "schedule", "queue", queue, "timerKey", "k", "delayMs", 3_600_000,
            "txn", "t", "payload", "aGVsbG8=")));
        database().execute("""
            update lockstep.timer set due_at = clock_timestamp(),
                payload = convert_to(replace(convert_from(payload, 'UTF8'), ?, ?), 'UTF8') where queue_name = ?""",
            iv(ownId()), iv(MISSING_ID), queue);
        eventually().until(() -> database().number("select count(*) from lockstep.message where" + IN_QUEUE, queue) == 1);
        assertEquals(List.of(), payloads(queue));

        findKey(queue);
        assertEquals(List.of("\"hello\""), payloads(queue));
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    default void skipSeekAndPurgeNeedNoKey(boolean isOrdered) {
        String queue = sealedQueue(Map.of("ordered", isOrdered));
        List.of("first", "second").forEach(id -> broker().push(queue, "Default", id, 0));
        loseKey(queue, "true");
        assertEquals(List.of(), popped(queue, ""));

        long partition = partitionId(queue, "Default");
        assertOk(server().http().post("/api/v1/resources/partitions/" + partition + "/skip",
            Map.of("consumerGroup", "g", "transactionId", "first")));
        assertEquals(1, database().number("select count(*) from lockstep.dead_letter where encrypted and partition_id = ?", partition));
        assertOk(server().http().post("/api/v1/consumer-groups/g/queues/" + queue + "/seek", Map.of("toEnd", true)));
        push(queue, "Default", 1);
        assertEquals(List.of("1"), data(popped(queue, "autoAck=true")));
        assertEquals(3, server().http().delete("/api/v1/resources/queues/" + queue + "/messages").json().path("purged").asInt());
        assertOk(server().http().post("/api/v1/dlq/delete", Map.of("queue", queue)));
    }

    private static void assertOk(Response response) {
        assertEquals(200, response.status(), response.text());
    }

    private String sealedQueue(Map<String, Object> options) {
        String queue = Broker.unique("keyless");
        Map<String, Object> all = new HashMap<>(options);
        all.put("encryptionEnabled", true);
        configure(queue, all);
        return queue;
    }

    private void loseKey(String queue, String condition) {
        database().execute("update lockstep.message set payload = replace(payload, ?, ?) where " + condition + " and" + IN_QUEUE,
            iv(ownId()), iv(MISSING_ID), queue);
    }

    private void findKey(String queue) {
        database().execute("update lockstep.message set payload = replace(payload, ?, ?) where" + IN_QUEUE,
            iv(MISSING_ID), iv(ownId()), queue);
    }

    private String ownId() {
        return server().http().get("/api/v1/system/encryption-keys").json().at("/keys/0/id").asText();
    }

    private static String iv(String keyId) {
        return "\"iv\":\"LS03" + keyId;
    }

    private void awaitTold(String queue, String text) {
        eventually().until(() -> server().http().get("/api/v1/attention").json().findParents("kind").stream().map(JsonNode::toString)
            .anyMatch(item -> item.contains("unreadable_payload") && item.contains(queue) && item.contains(text)));
    }

    private List<JsonNode> popped(String queue, String options) {
        return Broker.messages(broker().pop(queue, GROUP + options));
    }

    private void complete(List<JsonNode> messages) {
        messages.stream().filter(message -> !message.get("leaseId").asText().isEmpty())
            .forEach(message -> assertTrue(broker().ack(message, "completed").json().at("/0/success").asBoolean()));
    }

    private static List<String> data(List<JsonNode> messages) {
        return messages.stream().map(message -> message.get("data").toString()).toList();
    }
}
