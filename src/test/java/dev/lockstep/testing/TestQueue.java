package dev.lockstep.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.JsonNode;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.awaitility.Awaitility;

/** A new queue on the shared server, with the group {@code g} on its partition {@code Default}. Time passes in the database. */
public final class TestQueue {
    private static final String PARTITION = """
        (select p.id from lockstep.partition p join lockstep.queue q on q.id = p.queue_id where q.name = ? and p.name = 'Default')""";
    private static final Map<String, List<String>> INSTANTS = Map.of("message", List.of("created_at", "expires_at"),
        "cursor", List.of("lease_until", "not_before", "next_due"), "open_message", List.of("due_at"));

    private final Broker broker = Broker.ofTestServer();
    private final TestDatabase database = TestDatabase.ofTestServer();
    private final String name = Broker.unique("queue");

    /** Options, and all other arguments of this kind, are names and values by turns. */
    public TestQueue(Object... options) {
        assertEquals(200, configure(options));
    }

    public String name() {
        return name;
    }

    public int configure(Object... options) {
        return broker.http().post("/api/v1/configure", Map.of("queue", name, "options", map(options))).status();
    }

    public int tryPush(Object payload, Object... fields) {
        return broker.push(List.of(item(payload, fields))).status();
    }

    public JsonNode push(Object payload, Object... fields) {
        Http.Response pushed = broker.push(List.of(item(payload, fields)));
        assertEquals(201, pushed.status(), pushed.text());
        return pushed.json().get(0);
    }

    public void pushAll(List<?> payloads, Object... fields) {
        assertEquals(201, broker.push(payloads.stream().map(payload -> item(payload, fields)).toList()).status());
    }

    private Map<String, Object> item(Object payload, Object... fields) {
        Map<String, Object> item = map(fields);
        item.put("queue", name);
        item.put("payload", payload);
        return item;
    }

    /** Names the partition, so that the answer does not depend on what the node remembers. */
    public List<JsonNode> pop(Object... parameters) {
        Map<String, Object> all = map("consumerGroup", "g", "subscriptionMode", "all", "batch", 1);
        all.putAll(map(parameters));
        StringBuilder query = new StringBuilder();
        all.forEach((key, value) -> query.append(query.isEmpty() ? '?' : '&').append(key).append('=')
            .append(URLEncoder.encode(value.toString(), StandardCharsets.UTF_8)));
        return Broker.messages(broker.http().get("/api/v1/pop/queue/" + name + "/partition/Default" + query));
    }

    public JsonNode one(Object... parameters) {
        List<JsonNode> messages = pop(parameters);
        assertEquals(1, messages.size(), messages::toString);
        return messages.get(0);
    }

    /** Pops with automatic acks until nothing comes, and returns the payloads. */
    public List<String> drain(String group) {
        List<String> all = new ArrayList<>();
        List<JsonNode> some;
        do {
            some = pop("consumerGroup", group, "batch", 100, "autoAck", true);
        } while (all.addAll(payloads(some)));
        return all;
    }

    public static List<String> payloads(List<JsonNode> messages) {
        return messages.stream().map(message -> message.get("data").asText()).toList();
    }

    /** Returns whether the ack was accepted. An empty {@code leaseId} sends none. */
    public boolean ack(JsonNode message, String status, Object... fields) {
        Map<String, Object> ack = map("status", status);
        List.of("transactionId", "partitionId", "leaseId", "consumerGroup").forEach(field -> ack.put(field, message.get(field)));
        ack.putAll(map(fields));
        return broker.http().post("/api/v1/ack", ack).json().at("/0/success").asBoolean();
    }

    public void seekToStart(String group) {
        assertEquals(200, broker.http().post("/api/v1/consumer-groups/" + group + "/queues/" + name + "/seek",
            Map.of("timestamp", "2000-01-01T00:00:00Z")).status());
    }

    /** Calls {@code skip}, {@code retry} or {@code release} for the group. */
    public Http.Response control(String action, Object... fields) {
        Map<String, Object> body = map(fields);
        body.put("consumerGroup", "g");
        return broker.http().post("/api/v1/resources/partitions/" + database.text("select " + PARTITION, name) + "/" + action, body);
    }

    public List<JsonNode> deadLetters() {
        List<JsonNode> all = new ArrayList<>();
        broker.http().get("/api/v1/dlq?queue=" + name).json().get("messages").forEach(all::add);
        return all;
    }

    public long depth(String group) {
        return broker.http().get("/api/v1/resources/queues/" + name + "/depth?group=" + group).json().get("pending").asLong();
    }

    /** How many messages the queue says that it stores. That includes the intake, so a pop may find fewer: see {@link Quiet}. */
    public long total() {
        return broker.http().get("/api/v1/resources/queues/" + name).json().at("/totals/total").asLong();
    }

    /** For what a consumer does only while it is quick: pushes more whenever the group has settled all, until it has been done. */
    public void feedUntil(Callable<Boolean> isDone, Runnable pushMore) {
        Awaitility.await().until(() -> {
            if (depth("g") > 0) {
                return false;
            }
            if (isDone.call()) {
                return true;
            }
            pushMore.run();
            return false;
        });
    }

    /** Lets time pass for messages, leases and retries. */
    public void age(Duration time) {
        INSTANTS.forEach((table, columns) -> database.execute("update lockstep." + table + " set "
            + String.join(", ", columns.stream().map(c -> c + " = " + c + " - interval '" + time.toSeconds() + " s'").toList())
            + " where partition_id = " + PARTITION, name));
    }

    /** Runs retention until it has left exactly these offsets. */
    public void awaitStored(long... offsets) {
        Awaitility.await().untilAsserted(() -> {
            database.execute("update lockstep.retention_due set due_at = now() where partition_id = " + PARTITION, name);
            BackgroundJobs.ofTestServer().runOnce("retention");
            assertEquals(Arrays.stream(offsets).mapToObj(Long::toString).toList(), database.texts(
                "select message_offset from lockstep.message where partition_id = " + PARTITION + " order by 1", name));
        });
    }

    /** Makes the delayed messages due. */
    public void endDelays() {
        database.execute("update lockstep.delayed_message set due_at = now() where partition_id = " + PARTITION, name);
        BackgroundJobs.ofTestServer().runOnce("delayed-messages");
        Awaitility.await().until(
            () -> database.number("select count(*) from lockstep.delayed_message where partition_id = " + PARTITION, name) == 0);
    }

    private static Map<String, Object> map(Object... pairs) {
        Map<String, Object> map = new HashMap<>();
        for (int i = 0; i < pairs.length; i += 2) {
            map.put((String) pairs[i], pairs[i + 1]);
        }
        return map;
    }
}
