package dev.lockstep.testing;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Http.Response;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Calls of the HTTP interface that many tests need. Names must not need encoding in a path. */
public final class Broker {
    private final Http http;

    public Broker(Http http) {
        this.http = http;
    }

    /** The server that Arquillian runs. */
    public static Broker ofTestServer() {
        return new Broker(Http.ofTestServer());
    }

    /** Uses the given client. */
    public Http http() {
        return http;
    }

    /** Returns a unique name. */
    public static String unique(String name) {
        return name + "-" + UUID.randomUUID().toString().substring(0, 8);
    }

    /** An item of a push. */
    public static Map<String, Object> item(String queue, String partition, String transactionId, Object payload) {
        Map<String, Object> item = new LinkedHashMap<>();
        item.put("queue", queue);
        item.put("partition", partition);
        item.put("transactionId", transactionId);
        item.put("payload", payload);
        return item;
    }

    /** Pushes one message. The payload is anything that Jackson can write. */
    public Response push(String queue, String partition, String transactionId, Object payload) {
        return push(List.of(item(queue, partition, transactionId, payload)));
    }

    /** Pushes items. */
    public Response push(List<Map<String, Object>> items) {
        return http.post("/api/v1/push", Map.of("items", items));
    }

    /** Pops from any partition. The query has no question mark. */
    public Response pop(String queue, String query) {
        return http.get(popPath(queue, query));
    }

    /** Starts a pop and does not wait for its response. */
    public CompletableFuture<Response> popAsync(String queue, String query) {
        return http.sendAsync("GET", popPath(queue, query), null);
    }

    /** How many pops wait for messages of the queue. */
    public int waitingPops(String queue) {
        for (JsonNode count : http.get("/api/v1/analytics/queue-parked-replicas").json().get("queues")) {
            if (count.get("queueName").asText().equals(queue)) {
                return count.get("parked").asInt();
            }
        }
        return 0;
    }

    private static String popPath(String queue, String query) {
        return "/api/v1/pop/queue/" + queue + "?" + query;
    }

    /** The messages in a pop's response; none if it was empty. */
    public static List<JsonNode> messages(Response pop) {
        List<JsonNode> messages = new ArrayList<>();
        if (pop.status() == 200) {
            pop.json().get("messages").forEach(messages::add);
        } else if (pop.status() != 204) {
            throw new AssertionError("a pop answered " + pop.status() + " " + pop.text());
        }
        return messages;
    }

    /** Acks a popped message under its lease. */
    public Response ack(JsonNode message, String status) {
        return http.post("/api/v1/ack", Map.of("transactionId", message.get("transactionId"), "partitionId", message.get("partitionId"),
                "leaseId", message.get("leaseId"), "consumerGroup", message.get("consumerGroup"), "status", status));
    }

    /** Applies a step, which must be committed. */
    public Response commit(StepRequest step) {
        return http.post("/api/v1/transaction", step);
    }

    /** The next offset that a group reads on a partition; null if it has no position there. */
    public Long position(String group, String queue, String partition) {
        JsonNode entry = http.post("/api/v1/consumer-groups/positions", Map.of("consumerGroup", group,
                "entries", List.of(Map.of("queue", queue, "partition", partition)))).json().at("/entries/0/offset");
        return entry.isNumber() ? entry.longValue() : null;
    }

    /** The element of a get for this key. */
    public JsonNode key(String namespace, String key) {
        return http.get("/api/v1/kv/" + namespace + "/" + key).json();
    }

    /** Every message that a new group gets from a queue, by partition and offset. */
    public List<JsonNode> drain(String queue) {
        String group = unique("drain");
        List<JsonNode> all = new ArrayList<>();
        List<JsonNode> some;
        do {
            some = messages(pop(queue, "batch=10000&partitions=64&autoAck=true&subscriptionMode=all&consumerGroup=" + group));
            all.addAll(some);
        } while (!some.isEmpty());
        return all;
    }
}
