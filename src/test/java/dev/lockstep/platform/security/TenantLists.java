package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.ServerProcess;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** No list shows data of another tenant. */
interface TenantLists {
    String MARK = "hidden-from-others";
    String SINCE = "?from=2020-01-01T00:00:00Z";
    List<String> LISTS = List.of("resources/queues", "resources/queues?stats=lanes", "resources/partitions", "resources/namespaces",
        "resources/tasks", "resources/overview", "resources/backlogs", "attention", "resources/kv/namespaces", "dlq", "dlq/reasons", "messages" + SINCE,
        "messages" + SINCE + "&status=dead_letter", "consumer-groups", "consumer-groups/lagging?minLagSeconds=0", "status", "status/queues",
        "status/analytics", "traces/names", "traces/by-name/" + MARK, "analytics/queue-lag", "analytics/queue-ops", "analytics/workload",
        "analytics/retention", "analytics/dlq-signatures?queue=" + MARK, "analytics/partition-liveness",
        "analytics/queue-parked-replicas", "timers/" + MARK, "schedules", "pauses", "audit", "workers",
        "search?q=" + MARK, "search?q=" + MARK + "dead", "search?q=" + MARK + "later");
    List<String> DETAILS = List.of("resources/queues/" + MARK, "resources/queues/" + MARK + "/depth", "status/queues/" + MARK,
        "resources/queues/" + MARK + "/sizes", "consumer-groups/" + MARK, "schedules/" + MARK,
        "resources/queues/" + MARK + "/delayed", "resources/queues/" + MARK + "/states", "resources/queues/" + MARK + "/unsettled");

    ServerProcess server();

    private TestCaller visitor() {
        return TestCaller.with(server().http(), Map.of("role", "admin"));
    }

    @TestFactory
    default Stream<DynamicTest> hidesEverythingFromOtherTenants() {
        fill(visitor().of(TenantSeparation.RED));
        // these routes show what the server reads from time to time
        Awaitility.await().until(() -> Stream.of("resources/backlogs", "attention")
            .allMatch(path -> visitor().of(TenantSeparation.RED).get("/api/v1/" + path).text().contains(MARK)));
        Stream<DynamicTest> lists = LISTS.stream().map(path -> DynamicTest.dynamicTest(path, () -> {
            // a tenant in the query has no effect; the routes of keys refuse any query
            String query = path.startsWith("resources/kv") ? "" : (path.contains("?") ? "&" : "?") + "tenant=" + TenantSeparation.RED;
            Response response = visitor().of(TenantSeparation.BLUE).get("/api/v1/" + path + query);
            assertEquals(200, response.status(), response.text());
            assertFalse(withoutTheQuestion(response).contains(MARK), response.text());
        }));
        Stream<DynamicTest> details = DETAILS.stream().map(path -> DynamicTest.dynamicTest(path, () -> {
            assertEquals(404, visitor().of(TenantSeparation.BLUE).get("/api/v1/" + path).status());
            assertEquals(200, visitor().of(TenantSeparation.RED).get("/api/v1/" + path).status());
        }));
        return Stream.concat(lists, details);
    }

    /** A response may repeat the name in the request. */
    private static String withoutTheQuestion(Response response) {
        return response.text().replaceAll("\"(queue|name|traceName)\":\"" + MARK + "\"", "");
    }

    /** Creates one of everything, with the same name. */
    private void fill(TestCaller owner) {
        owner.post("/api/v1/configure", Map.of("queue", MARK, "namespace", MARK, "task", MARK));
        JsonNode pushed = owner.post("/api/v1/push", Map.of("items", List.of(item("dead"), item("alive")))).json();
        String later = owner.post("/api/v1/push", Map.of("items", List.of(Map.of("queue", MARK, "transactionId", MARK + "later",
            "payload", MARK, "delayMs", 3_600_000)))).json().at("/0/message_id").asText();
        String delayed = "/api/v1/resources/queues/" + MARK + "/delayed/" + later;
        TestCaller other = visitor().of(UUID.randomUUID());
        assertEquals(List.of("{\"found\":false}", "{\"found\":false}"),
            List.of(other.post(delayed + "/run", Map.of()).text(), other.send("DELETE", delayed, null).text()));
        String job = "/api/v1/resources/queues/" + MARK + "/jobs/" + MARK + "later";
        assertEquals(404, other.post("/api/v1/resources/queues/" + MARK + "/cancel-jobs", Map.of("where", "data exists")).status());
        assertEquals(List.of("absent", "absent", "delayed"), List.of(other.get(job).json().get("state").asText(),
            other.send("DELETE", job, null).json().get("outcome").asText(), owner.get(job).json().get("state").asText()));
        assertFalse(other.get("/api/v1/search?q=" + later).text().contains(MARK));
        assertEquals("queued", pushed.at("/1/status").asText());
        JsonNode message = owner.get("/api/v1/pop/queue/" + MARK + "?subscriptionMode=all&consumerGroup=" + MARK).json().at("/messages/0");
        assertTrue(owner.post("/api/v1/ack", Map.of("transactionId", message.get("transactionId").asText(), "consumerGroup", MARK,
            "partitionId", message.get("partitionId").asText(), "status", "dlq", "error", MARK)).json().at("/0/success").asBoolean());
        assertEquals(201, owner.post("/api/v1/traces", Map.of("transactionId", message.get("transactionId").asText(), "partitionId",
            message.get("partitionId").asText(), "traceNames", List.of(MARK), "data", Map.of("text", MARK))).status());
        assertEquals(201, owner.post("/api/v1/pauses", Map.of("queue", MARK, "partition", MARK, "reason", MARK)).status());
        owner.post("/api/v1/kv", List.of(Map.of("op", "put", "ns", MARK, "key", MARK, "value", MARK, "forever", true)));
        owner.send("PUT", "/api/v1/schedules/" + MARK, Map.of("everySeconds", 3600, "queue", MARK, "payload", MARK));
        owner.post("/api/v1/timers", List.of(Map.of("op", "schedule", "queue", MARK, "timerKey", MARK, "txn", MARK, "delayMs", 3_600_000,
            "payload", "MQ==")));
    }

    private static Map<String, Object> item(String transaction) {
        return Map.of("queue", MARK, "partition", MARK, "transactionId", MARK + transaction, "payload", MARK);
    }
}
