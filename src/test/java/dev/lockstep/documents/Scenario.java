package dev.lockstep.documents;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.StepRequest;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Creates what the document's examples need: an order that the group billing has popped, a dead letter, a key, a timer, a schedule, a
 * stream program, a recorded step, a pause, and a group whose name looks like a path. Each scenario has its own names and ids, and replaces
 * those of the examples.
 */
final class Scenario {
    private static final String LEASE = "0199a7c2-5e1b-8f3a-8c21-4d9e0b6a1f37";
    private static final String DEAD_LETTER = "7d5c1b1e-0d0c-4a55-9a53-6f0a3f1f8c52";
    private static final String STREAM_QUERY = "0199a7c2-70aa-7c3e-9d15-2b6f8e4a0c73";
    private static final String PARTITION_ID = "42";
    private static final String DEAD_PARTITION_ID = "43";
    private static final String STEP_ID = "45";
    private static final Pattern IDS = Pattern.compile("\\b4[2345]\\b");
    private static final String NAMES = "\\b(orders|receipts|reminders|paid|billing|audit|invoices)\\b";

    private final String run = UUID.randomUUID().toString().substring(0, 8);
    private final Http http;
    private String partitionId = PARTITION_ID;
    private String lease = LEASE;
    private String deadLetter = DEAD_LETTER;
    private String deadPartitionId = DEAD_PARTITION_ID;
    private String streamQuery = STREAM_QUERY;
    private String pause = "44";
    private String step = STEP_ID;

    Scenario(Http http) {
        this(http, words -> true);
    }

    /** Creates only what one example mentions in its path or its body. */
    Scenario(Http http, String example) {
        this(http, words -> Pattern.compile("\\b(" + words + ")\\b").matcher(example).find());
    }

    private Scenario(Http http, Predicate<String> mentions) {
        this.http = http;
        if (mentions.test("groups/positions")) {
            // all scenarios share this name
            checked(http.delete("/api/v1/consumer-groups/positions"));
        }
        if (mentions.test("invoices|groups/positions|43|44|" + DEAD_LETTER)) {
            createInvoices();
        }
        if (mentions.test("kv")) {
            post("/api/v1/kv", List.of(Map.of("op", "put", "ns", named("orders"), "key", "order-7", "value", "new", "ttlSeconds", 600)));
        }
        if (mentions.test("(timers|schedules)/reminders")) {
            createReminders();
        }
        if (mentions.test("orders|42|" + LEASE)) {
            createOrders();
        }
        if (mentions.test("streams")) {
            streamQuery = checked(http.post("/streams/v1/queries", Map.of("name", named("orders"), "source_queue", named("orders"),
                "config_hash", "1"))).get("query_id").asText();
        }
        if (mentions.test("v1/steps")) {
            post("/api/v1/system/steps", Map.of("enabled", true));
            post("/api/v1/transaction", new StepRequest().push(named("receipts"), "Default", "receipt", 1));
            step = checked(http.get("/api/v1/steps?limit=1")).at("/steps/0/id").asText();
        }
    }

    private void createInvoices() {
        push("invoices", "customer-123", "invoice-7");
        JsonNode dead = pop("invoices");
        post("/api/v1/ack", Map.of("transactionId", named("invoice-7"), "partitionId", dead.get("partitionId").asText(), "consumerGroup",
            named("billing"), "leaseId", dead.get("leaseId").asText(), "status", "dlq", "error", "no such customer"));
        deadPartitionId = dead.get("partitionId").asText();
        deadLetter = http.get("/api/v1/dlq?queue=" + named("invoices")).json().at("/messages/0/id").asText();
        checked(http.get("/api/v1/pop/queue/" + named("invoices") + "?subscriptionMode=all&autoAck=true&consumerGroup=positions"));
        pause = checked(http.post("/api/v1/pauses", Map.of("queue", named("invoices"), "partition", "customer-123"))).get("id").asText();
    }

    private void createReminders() {
        post("/api/v1/timers", List.of(Map.of("op", "schedule", "queue", named("reminders"), "timerKey", "order-7", "delayMs", 600_000,
            "txn", "t", "payload", "MQ==")));
        checked(http.put("/api/v1/schedules/" + named("reminders"), Map.of("everySeconds", 86_400, "queue", named("reminders"), "payload", 1,
            "from", "2999-01-01T00:00:00Z")));
    }

    private void createOrders() {
        push("orders", "customer-123", "order-7-paid");
        JsonNode popped = pop("orders");
        partitionId = popped.get("partitionId").asText();
        lease = popped.get("leaseId").asText();
        push("orders", "Default", "order-6-paid");
    }

    /** Returns an example with the scenario's names and ids. */
    String fill(String example) {
        String numbered = IDS.matcher(named(example)).replaceAll(match -> switch (match.group()) {
            case PARTITION_ID -> partitionId;
            case DEAD_PARTITION_ID -> deadPartitionId;
            case STEP_ID -> step;
            default -> pause;
        });
        return numbered.replace(LEASE, lease).replace(DEAD_LETTER, deadLetter).replace(STREAM_QUERY, streamQuery);
    }

    private String named(String text) {
        return text.replaceAll(NAMES, "$1-" + run);
    }

    private void push(String queue, String partition, String transactionId) {
        post("/api/v1/push", Map.of("items", List.of(Map.of("queue", named(queue), "partition", partition, "transactionId",
            named(transactionId), "payload", Map.of("orderId", "order-7")))));
    }

    private JsonNode pop(String queue) {
        return checked(http.get("/api/v1/pop/queue/" + named(queue) + "?subscriptionMode=all&batch=1&leaseSeconds=600&consumerGroup="
            + named("billing")));
    }

    private void post(String path, Object body) {
        checked(http.post(path, body));
    }

    private static JsonNode checked(Response response) {
        if (response.status() >= 300 || response.text().isEmpty()) {
            throw new AssertionError("the scenario could not be set: " + response);
        }
        return Json.read(response.text());
    }
}
