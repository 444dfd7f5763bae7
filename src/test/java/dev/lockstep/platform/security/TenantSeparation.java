package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.ServerProcess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tenants may use the same names and do not see each other. */
interface TenantSeparation {
    UUID RED = UUID.fromString("aaaaaaaa-0000-4000-8000-000000000001");
    UUID BLUE = UUID.fromString("bbbbbbbb-0000-4000-8000-000000000002");

    ServerProcess server();

    @Test
    default void refusesAnInvalidTenant() {
        for (String value : List.of("x", "1-1-1-1-1", "aaaaaaaa00004000800000000000000f", RED + "," + BLUE)) {
            Response response = admin().with(AccessControl.TENANT_HEADER, value).get("/api/v1/resources/queues");
            assertEquals("400 {\"error\":\"invalid x-queen-tenant header (must be a UUID)\"}", response.status() + " " + response.text());
        }
        assertEquals(403, TestCaller.with(server().http(), Map.of()).with(AccessControl.TENANT_HEADER, "x").get("/api/v1/dlq").status());
        assertEquals(200, TestCaller.anonymous(server().http()).with(AccessControl.TENANT_HEADER, "x").get("/health").status());
    }

    @Test
    default void separatesQueuesWithTheSameName() {
        push(red(), "walls.queue", "red");
        push(admin(), "walls.queue", "everybody");

        assertEquals(204, pop(blue(), "walls.queue", "").status());
        assertEquals(204, blue().get("/api/v1/pop/queue/walls.queue/partition/Default").status());
        assertEquals(204, blue().get("/api/v1/pop?namespace=walls").status());
        assertEquals("red", pop(red(), "walls.queue", "&autoAck=true").json().at("/messages/0/data").asText());
        assertEquals(204, pop(red(), "walls.queue", "&autoAck=true").status());
        assertEquals("everybody", pop(admin(), "walls.queue", "&autoAck=true").json().at("/messages/0/data").asText());
    }

    @Test
    default void hidesAQueueFromOthers() {
        push(red(), "walls-seen", 1);

        assertFalse(blue().get("/api/v1/resources/queues").text().contains("walls-seen"));
        assertEquals(404, blue().get("/api/v1/resources/queues/walls-seen").status());
        assertFalse(blue().delete("/api/v1/resources/queues/walls-seen").json().get("existed").asBoolean());
        assertEquals(200, blue().post("/api/v1/configure", Map.of("queue", "walls-seen", "options", Map.of("leaseTime", 7))).status());
        assertTrue(blue().delete("/api/v1/resources/queues/walls-seen").json().get("existed").asBoolean());
        assertEquals(60, red().get("/api/v1/resources/queues/walls-seen").json().at("/options/leaseTime").asInt());
        assertEquals(200, pop(red(), "walls-seen", "").status());
    }

    @Test
    default void refusesAcksAndExtensionsOfOthers() {
        push(red(), "walls-lease", 1);
        JsonNode message = pop(red(), "walls-lease", "").json().at("/messages/0");
        Map<String, String> ack = Map.of("transactionId", message.get("transactionId").asText(), "partitionId",
            message.get("partitionId").asText(),
                "leaseId", message.get("leaseId").asText());

        JsonNode acked = blue().post("/api/v1/ack", ack).json().get(0);
        assertFalse(acked.get("success").asBoolean());
        assertEquals("partition " + ack.get("partitionId") + " not owned by this tenant", acked.get("error").asText());
        assertEquals(0, blue().post("/api/v1/lease/" + ack.get("leaseId") + "/extend", "{}").json().get("renewed").asInt());
        JsonNode step = blue().post("/api/v1/transaction", Map.of("operations", List.of(typed("ack", ack)))).json();
        assertEquals("rejected_ack", step.get("reason").asText());

        assertEquals(1, red().post("/api/v1/lease/" + ack.get("leaseId") + "/extend", "{}").json().get("renewed").asInt());
        assertTrue(red().post("/api/v1/ack", ack).json().at("/0/success").asBoolean());
    }

    @Test
    default void hidesGroupsAndPositionsFromOthers() {
        push(red(), "walls-group", 1);
        String taken = "&consumerGroup=walls-g&subscriptionMode=all&autoAck=true";
        assertEquals(200, pop(red(), "walls-group", taken).status());

        Map<String, Object> read = Map.of("consumerGroup", "walls-g", "entries", List.of(Map.of("queue", "walls-group")));
        assertEquals(1, red().post("/api/v1/consumer-groups/positions", read).json().at("/entries/0/offset").asInt());
        assertTrue(blue().post("/api/v1/consumer-groups/positions", read).json().at("/entries/0/offset").isNull());
        assertEquals(0, blue().post("/api/v1/consumer-groups/positions", Map.of("consumerGroup", "walls-g")).json().get("entries").size());
        assertFalse(blue().get("/api/v1/consumer-groups").text().contains("walls-g"));
        assertEquals(404, blue().get("/api/v1/consumer-groups/walls-g").status());
        Map<String, String> beginning = Map.of("timestamp", "2000-01-01T00:00:00Z");
        assertEquals(404, blue().post("/api/v1/consumer-groups/walls-g/queues/walls-group/seek", beginning).status());
        assertEquals(404, blue().post("/api/v1/consumer-groups/walls-g/queues/walls-group/partitions/Default/seek", beginning).status());
        JsonNode position = blue().post("/api/v1/transaction", Map.of("positions", List.of(
                Map.of("queue", "walls-group", "consumerGroup", "walls-g", "offset", 0)))).json();
        assertEquals("queue_not_found", position.get("reason").asText());

        assertEquals(1, red().post("/api/v1/consumer-groups/positions", read).json().at("/entries/0/offset").asInt());
        assertEquals(204, pop(red(), "walls-group", taken).status());
    }

    @Test
    default void separatesKeysWithTheSameName() {
        Map<String, Object> gate = Map.of("op", "putIfAbsent", "ns", "walls", "key", "k", "value", "red", "forever", true);
        assertTrue(red().post("/api/v1/kv", List.of(gate)).json().at("/results/0/applied").asBoolean());

        assertFalse(blue().get("/api/v1/kv/walls/k").json().get("found").asBoolean());
        assertFalse(blue().get("/api/v1/resources/kv/namespaces").text().contains("walls"));
        assertFalse(blue().post("/api/v1/resources/kv/list", Map.of("namespace", "walls")).text().contains("red"));
        assertFalse(blue().delete("/api/v1/kv/walls/k").json().get("applied").asBoolean());
        assertTrue(blue().post("/api/v1/kv", List.of(gate)).json().at("/results/0/applied").asBoolean());
        assertFalse(blue().post("/api/v1/kv", List.of(gate)).json().at("/results/0/applied").asBoolean());
        assertTrue(blue().delete("/api/v1/kv/walls/k").json().get("applied").asBoolean());
        assertEquals("red", red().get("/api/v1/kv/walls/k").json().get("value").asText());
    }

    @Test
    default void separatesIdempotencyKeysWithTheSameName() {
        Map<String, Object> push = Map.of("items", List.of(Map.of("queue", "walls-repeated", "payload", 1)));
        Response first = red().with("Idempotency-Key", "k").post("/api/v1/push", push);
        Response other = blue().with("Idempotency-Key", "k").post("/api/v1/push", push);

        assertEquals("", other.header("Idempotent-Replayed"));
        assertEquals(first.text(), red().with("Idempotency-Key", "k").post("/api/v1/push", push).text());
        assertEquals(1, pop(red(), "walls-repeated", "&autoAck=true").json().get("messages").size());
        assertEquals(1, pop(blue(), "walls-repeated", "&autoAck=true").json().get("messages").size());
    }

    @Test
    default void separatesBundlesWithTheSameName() {
        red().post("/api/v1/push", Map.of("items", List.of(0, 3_600_000).stream().map(delay ->
            Map.of("queue", "walls-bundle", "payload", 1, "delayMs", delay, "headers", Map.of("lockstep-bundle", "b"))).toList()));
        blue().post("/api/v1/configure", Map.of("queue", "walls-bundle"));

        assertEquals(2, red().get("/api/v1/bundles/b?queue=walls-bundle").json().get("open").asInt());
        assertEquals(0, blue().get("/api/v1/bundles/b?queue=walls-bundle").json().get("open").asInt());
    }

    @Test
    default void separatesTimersWithTheSameName() {
        List<Map<String, Object>> timer = List.of(Map.of("op", "schedule", "queue", "walls-timer", "timerKey", "k", "txn", "t",
                "delayMs", 3_600_000, "payload", "MQ=="));
        assertEquals("scheduled", red().post("/api/v1/timers", timer).json().at("/results/0/status").asText());

        assertFalse(blue().get("/api/v1/timers/walls-timer/k").json().get("found").asBoolean());
        assertEquals(0, blue().get("/api/v1/timers/walls-timer").json().get("rows").size());
        assertEquals("absent", blue().delete("/api/v1/timers/walls-timer/k").json().get("status").asText());
        assertEquals("scheduled", blue().post("/api/v1/timers", timer).json().at("/results/0/status").asText());
        assertEquals("cancelled", blue().delete("/api/v1/timers/walls-timer/k").json().get("status").asText());
        assertTrue(red().get("/api/v1/timers/walls-timer/k").json().get("found").asBoolean());
    }

    @Test
    default void pushesATimersMessageForItsTenant() {
        red().post("/api/v1/timers", List.of(Map.of("op", "schedule", "queue", "walls-fired", "timerKey", "k", "txn", "t",
                "delayMs", 0, "payload", "MQ==")));

        assertEquals(200, pop(red(), "walls-fired", "&wait=true&timeout=30000").status());
        assertEquals(204, pop(blue(), "walls-fired", "").status());
        assertEquals(204, pop(admin(), "walls-fired", "").status());
    }

    @Test
    default void hidesRecordedStepsFromOthers() {
        assertEquals(403, red().post("/api/v1/system/steps", Map.of("enabled", true)).status());
        assertFalse(red().get("/api/v1/me").json().get("mayChangeServer").asBoolean());
        assertEquals(200, admin().post("/api/v1/system/steps", Map.of("enabled", true)).status());
        red().post("/api/v1/transaction", Map.of("operations", List.of(typed("push", Map.of("queue", "walls-recorded", "payload", "1")))));
        admin().post("/api/v1/system/steps", Map.of("enabled", false));

        JsonNode step = red().get("/api/v1/steps").json().at("/steps/0");
        assertEquals("walls-recorded", step.at("/parts/0/queue").asText());
        assertEquals(0, blue().get("/api/v1/steps").json().get("steps").size());
        assertEquals(404, blue().get("/api/v1/steps/" + step.get("id").asText()).status());
    }

    @Test
    default void hidesMessagesAndDeadLettersFromOthers() {
        push(red(), "walls-dead", "secret-of-red");
        JsonNode message = pop(red(), "walls-dead", "").json().at("/messages/0");
        String partition = message.get("partitionId").asText();
        String transaction = message.get("transactionId").asText();
        Map<String, String> ack = Map.of("transactionId", transaction, "partitionId", partition, "leaseId",
            message.get("leaseId").asText(), "status", "dlq");
        assertTrue(red().post("/api/v1/ack", ack).json().at("/0/dlq").asBoolean());

        assertFalse(blue().get("/api/v1/dlq").text().contains("walls-dead"));
        assertEquals(0, blue().get("/api/v1/dlq?queue=walls-dead").json().get("total").asInt());
        assertEquals(404, blue().get("/api/v1/messages/" + partition + "/" + transaction).status());
        assertEquals(200, red().get("/api/v1/messages/" + partition + "/" + transaction).status());
        assertEquals(1, red().get("/api/v1/dlq?queue=walls-dead").json().get("total").asInt());
    }

    @Test
    default void hidesDeadLettersAndTracesFromTenantsThatKnowTheirIds() {
        push(red(), "walls-ids", "secret-of-red");
        JsonNode message = pop(red(), "walls-ids", "").json().at("/messages/0");
        String partition = message.get("partitionId").asText();
        String transaction = message.get("transactionId").asText();
        String address = partition + "/" + transaction;
        Map<String, String> trace = Map.of("transactionId", transaction, "partitionId", partition, "data", "secret-of-red");
        assertTrue(red().post("/api/v1/ack", Map.of("transactionId", transaction, "partitionId", partition, "leaseId",
            message.get("leaseId").asText(), "status", "dlq")).json().at("/0/dlq").asBoolean());
        assertEquals(201, red().post("/api/v1/traces", trace).status());
        String deadLetter = red().get("/api/v1/dlq?queue=walls-ids").json().at("/messages/0/id").asText();

        assertEquals(404, blue().post("/api/v1/dlq/" + deadLetter + "/replay", "").status());
        assertEquals(404, blue().post("/api/v1/messages/" + address + "/retry", "").status());
        assertEquals(404, blue().delete("/api/v1/messages/" + address).status());
        assertEquals(0, blue().delete("/api/v1/dlq?queue=walls-ids").json().get("deleted").asInt());
        for (String change : List.of("replay", "delete")) {
            assertEquals("{\"matched\":0,\"done\":0,\"failed\":0,\"failures\":[],\"remaining\":0}",
                blue().post("/api/v1/dlq/" + change, Map.of("queue", "walls-ids")).text());
        }
        assertEquals(404, blue().post("/api/v1/traces", trace).status());
        assertEquals(0, blue().get("/api/v1/traces/" + address).json().get("total").asInt());

        assertEquals(1, red().get("/api/v1/traces/" + address).json().get("total").asInt());
        assertEquals("moved", red().post("/api/v1/dlq/" + deadLetter + "/replay", "").json().get("result").asText());
    }

    @Test
    default void hidesControlsFromTenantsThatKnowTheIds() {
        push(red(), "walls-controls", 1);
        JsonNode message = pop(red(), "walls-controls", "").json().at("/messages/0");
        String partition = "/api/v1/resources/partitions/" + message.get("partitionId").asText();
        Map<String, String> skip = Map.of("transactionId", message.get("transactionId").asText());
        String pause = "/api/v1/pauses/" + red().post("/api/v1/pauses", Map.of("queue", "walls-controls")).json().get("id").asText();

        assertEquals(404, blue().get(partition).status());
        assertEquals(404, blue().post(partition + "/release", Map.of()).status());
        assertEquals(404, blue().post(partition + "/retry", Map.of()).status());
        assertEquals(404, blue().post(partition + "/skip", skip).status());
        assertEquals(404, blue().post("/api/v1/pauses", Map.of("queue", "walls-controls")).status());
        assertEquals(404, blue().delete(pause).status());

        assertEquals(200, red().get(partition).status());
        assertEquals(200, red().post(partition + "/skip", skip).status());
        assertEquals(200, red().delete(pause).status());
    }

    @Test
    default void namesWhoMadeAChange() {
        TestCaller ada = TestCaller.with(server().http(), Map.of("role", "admin", "sub", "ada"));
        push(ada, "walls-audit", 1);
        assertEquals("ada", ada.post("/api/v1/pauses", Map.of("queue", "walls-audit", "reason", "why")).json().get("author").asText());

        // what has changed nothing is not in the log
        assertEquals(404, ada.delete("/api/v1/pauses/0").status());
        assertTrue(ada.post("/api/v1/dlq/delete", Map.of("queue", "walls-audit", "dryRun", true)).json().get("dryRun").booleanValue());
        JsonNode entry = ada.get("/api/v1/audit?limit=1").json().at("/entries/0");
        assertEquals("ada POST /api/v1/pauses walls-audit 201", entry.get("author").asText() + " " + entry.get("action").asText() + " "
            + entry.get("subject").asText() + " " + entry.get("status"));
        assertTrue(entry.get("detail").asText().contains("\"reason\":\"why\""), entry::toString);
        ada.delete("/api/v1/pauses/" + ada.get("/api/v1/pauses").json().at("/pauses/0/id").asText());
        assertEquals("walls-audit", ada.get("/api/v1/audit?limit=1").json().at("/entries/0/subject").asText());
        JsonNode message = pop(ada, "walls-audit", "").json().at("/messages/0");
        assertEquals(200, ada.post("/api/v1/resources/partitions/" + message.get("partitionId").asText() + "/skip", Map.of("transactionId",
            message.get("transactionId"))).status());
        assertEquals("walls-audit / __QUEUE_MODE__ / " + message.get("partition").asText() + " / " + message.get("transactionId").asText(),
            ada.get("/api/v1/audit?limit=1").json().at("/entries/0/subject").asText());
        assertEquals(0, ada.get("/api/v1/audit?before=1").json().get("entries").size());
    }

    @Test
    default void letsOnlyTheDefaultTenantDeleteAnother() {
        push(red(), "walls-purge", 1);
        UUID green = UUID.fromString("cccccccc-0000-4000-8000-000000000003");
        push(admin().of(green), "walls-purge", 1);

        Response refused = blue().delete("/api/v1/resources/tenant?tenant=" + RED);
        assertEquals("403 {\"success\":false,\"error\":\"only the default tenant may do this\",\"code\":\"forbidden\"}",
            refused.status() + " " + refused.text());
        assertEquals(200, red().get("/api/v1/resources/queues/walls-purge").status());
        assertEquals(1, admin().delete("/api/v1/resources/tenant?tenant=" + green).json().at("/deleted/queues").asInt());
        assertEquals(404, admin().of(green).get("/api/v1/resources/queues/walls-purge").status());
    }

    @Test
    default void letsOnlyTheDefaultTenantSwitchTheWholeServer() {
        assertEquals(403, red().post("/api/v1/system/maintenance", Map.of("enabled", true)).status());
        assertEquals(403, red().post("/api/v1/system/maintenance/pop", Map.of("enabled", true)).status());
        assertEquals(403, red().post("/api/v1/system/kv-timers", Map.of("kv", false)).status());
        assertFalse(admin().get("/api/v1/system/maintenance").json().get("maintenanceMode").asBoolean());
        assertEquals(200, admin().post("/api/v1/system/kv-timers", Map.of("kv", true)).status());
    }

    @Test
    default void takesAHintAtAPushInSqlFromTheDefaultTenantOnly() {
        assertEquals(403, red().post("/api/v1/intake/hint", Map.of()).status());
        assertEquals(204, admin().post("/api/v1/intake/hint", Map.of()).status());
    }

    @Test
    default void limitsAStepToItsTenant() {
        push(red(), "walls-step", "red");
        JsonNode step = blue().post("/api/v1/transaction", Map.of(
                "operations", List.of(Map.of("type", "push", "queue", "walls-step", "payload", "blue", "transactionId", "same")),
                "kv", List.of(Map.of("op", "put", "ns", "walls-step", "key", "k", "value", "blue", "forever", true)))).json();
        assertTrue(step.get("success").asBoolean());

        assertEquals("red", pop(red(), "walls-step", "&autoAck=true").json().at("/messages/0/data").asText());
        assertEquals(204, pop(red(), "walls-step", "&autoAck=true").status());
        assertEquals("blue", pop(blue(), "walls-step", "&autoAck=true").json().at("/messages/0/data").asText());
        assertFalse(red().get("/api/v1/kv/walls-step/k").json().get("found").asBoolean());
    }

    @Test
    default void wakesAWaitingPopForItsTenantOnly() {
        CompletableFuture<Response> waiting = CompletableFuture.supplyAsync(() -> pop(blue(), "walls-wait", "&wait=true&timeout=30000"));
        push(red(), "walls-wait", "red");
        assertEquals("red", pop(red(), "walls-wait", "&wait=true&timeout=30000&autoAck=true").json().at("/messages/0/data").asText());
        assertFalse(waiting.isDone());

        push(blue(), "walls-wait", "blue");
        assertEquals("blue", waiting.join().json().at("/messages/0/data").asText());
    }

    private TestCaller admin() {
        return TestCaller.with(server().http(), Map.of("role", "admin"));
    }

    private TestCaller red() {
        return admin().of(RED);
    }

    private TestCaller blue() {
        return admin().of(BLUE);
    }

    private static Response pop(TestCaller caller, String queue, String more) {
        return caller.get("/api/v1/pop/queue/" + queue + "?batch=10" + more);
    }

    private static void push(TestCaller caller, String queue, Object payload) {
        assertEquals(201, caller.post("/api/v1/push", Map.of("items", List.of(Map.of("queue", queue, "payload", payload)))).status());
    }

    private static Map<String, Object> typed(String type, Map<String, String> fields) {
        Map<String, Object> operation = new HashMap<>(fields);
        operation.put("type", type);
        return operation;
    }
}
