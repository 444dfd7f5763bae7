package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.console.Browser;
import dev.lockstep.testing.CountingProxy;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.ServerProcess;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Function;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** Calls that name several queues, or name one indirectly. Each test has a tenant of its own. */
interface RightsOnQueues {
    ServerProcess server();

    CountingProxy wire();

    @Test
    default void oneMissingRightRefusesAWholePushOrBatchOfAcks() {
        UUID tenant = UUID.randomUUID();
        TestCaller service = as(tenant, "write-only:mine", "consume:mine");
        JsonNode mine = leased(tenant, "mine");
        JsonNode theirs = leased(tenant, "theirs");

        assertLacks("write-only on the queue theirs", service.post("/api/v1/push", Map.of("items", List.of(item("mine"), item("theirs")))));
        assertLacks("consume on the queue of this partition",
            service.post("/api/v1/ack/batch", Map.of("acknowledgments", List.of(ack(mine), ack(theirs)))));

        assertEquals(1, as(tenant, "admin").get("/api/v1/messages?queue=mine").json().get("messages").size());
        JsonNode acked = service.post("/api/v1/ack", ack(mine)).json().get(0);
        assertTrue(acked.get("success").asBoolean() && !acked.get("noop").asBoolean(), acked::toString);
    }

    @Test
    default void unknownIdsAndEndedLeasesAreAnsweredAsWithoutPatterns() {
        UUID tenant = UUID.randomUUID();
        TestCaller service = as(tenant, "admin:mine");
        as(tenant, "admin").post("/api/v1/configure", Map.of("queue", "jobs", "ordered", false));
        for (String queue : List.of("theirs", "jobs")) {
            JsonNode theirs = leased(tenant, queue);
            String extend = "/api/v1/lease/" + theirs.get("leaseId").asText() + "/extend";
            Map<String, Object> release = Map.of("leaseId", theirs.get("leaseId"), "offsets", List.of(0));
            assertLacks("consume on the queue of this lease", service.post(extend, "{}"));
            assertLacks("consume on the queue of this lease", service.post("/api/v1/pull/release", release));
            as(tenant, "admin").post("/api/v1/ack", ack(theirs));
            assertAsToday(tenant, "POST", extend, "{}");
            assertAsToday(tenant, "POST", "/api/v1/pull/release", release);
        }
        for (String id : List.of("999999999", leased(UUID.randomUUID(), "theirs").get("partitionId").asText())) {
            Map<String, Object> ack = Map.of("type", "ack", "transactionId", "t", "partitionId", id);
            assertAsToday(tenant, "POST", "/api/v1/ack", ack);
            assertEquals(as(tenant, "admin").post("/api/v1/transaction", Map.of("operations", List.of(ack))).json().get("error"),
                service.post("/api/v1/transaction", Map.of("operations", List.of(ack))).json().get("error"));
            assertAsToday(tenant, "GET", "/api/v1/resources/partitions/" + id, null);
            assertAsToday(tenant, "GET", "/api/v1/messages/" + id + "/t", null);
            assertAsToday(tenant, "GET", "/api/v1/traces/" + id + "/t", null);
            assertAsToday(tenant, "DELETE", "/api/v1/messages/" + id + "/t", null);
        }
        assertAsToday(tenant, "POST", "/api/v1/dlq/" + UUID.randomUUID() + "/replay", "");
    }

    @Test
    default void checksRightsBeforeItRepeatsAResponse() {
        UUID tenant = UUID.randomUUID();
        Map.of("/api/v1/push", Map.of("items", List.of(item("theirs"))), "/api/v1/ack", ack(leased(tenant, "theirs")),
            "/api/v1/timers", List.of(timer("theirs", null)), "/api/v1/kv", List.of(Map.of("op", "get", "ns", "theirs", "key", "k")),
            "/api/v1/transaction", Map.of("timers", List.of(timer("mine", null)), "pop", Map.of("queue", "theirs")))
                .forEach((path, body) -> {
                assertTrue(as(tenant, "read-write:*").with("Idempotency-Key", path).post(path, body).status() < 300, path);
                assertEquals(403, as(tenant, "read-write:mine").with("Idempotency-Key", path).post(path, body).status(), path);
            });
    }

    @Test
    default void anyRightReadsOptionsAndConfirmsThem() {
        UUID tenant = UUID.randomUUID();
        Map<String, Object> declared = Map.of("queue", "mine", "leaseTime", 7, "retryBackoff", Map.of("initialMs", 100));
        assertEquals(200, as(tenant, "read-write:mine").post("/api/v1/configure", declared).status());
        for (String role : List.of("write-only", "consume", "read-only")) {
            TestCaller service = as(tenant, role + ":mi*");
            JsonNode queue = service.get("/api/v1/resources/queues/mine").json();
            assertEquals(7, queue.at("/options/leaseTime").asInt());
            assertEquals(role.equals("read-only"), queue.has("totals"));
            assertEquals(7, service.post("/api/v1/configure", declared).json().at("/options/leaseTime").asInt());
            assertFalse(service.post("/api/v1/pull/open", Map.of("queue", "mine", "options", List.of("leaseTime=9"))).json()
                .get("created").asBoolean());
            for (Map<String, ?> change : List.of(Map.of("queue", "mine", "leaseTime", 8), Map.of("queue", "mine", "mode", "replace"),
                Map.of("queue", "mine", "task", "t"), Map.of("queue", "missing"))) {
                assertLacks("read-write on the queue " + change.get("queue"), service.post("/api/v1/configure", change));
            }
        }
        for (Map<String, ?> change : List.of(Map.of("queue", "missing"), Map.of("queue", "mine", "consumerGroup", "g"),
            Map.of("queue", "mine", "lifetimeSeconds", 5))) {
            assertLacks("consume on the queue " + change.get("queue"), as(tenant, "write-only:mi*").post("/api/v1/pull/open", change));
        }
    }

    @Test
    default void aConsumerGivesANewQueueNoOptionsAndNoLifetime() {
        UUID tenant = UUID.randomUUID();
        TestCaller consumer = as(tenant, "consume:*");
        List<String> dropping = List.of("maxWaitTimeSeconds=1");

        for (Map<String, ?> open : List.of(Map.of("queue", "mine", "options", dropping), Map.of("queue", "mine", "lifetimeSeconds", 60),
            Map.of("queue", "mine", "consumerGroup", "g", "options", List.of("ordered=false")),
            Map.of("queue", "temporary.lockstep." + tenant, "options", dropping))) {
            assertLacks("read-write on the queue " + open.get("queue"), consumer.post("/api/v1/pull/open", open));
            assertEquals(404, as(tenant, "admin").get("/api/v1/resources/queues/" + open.get("queue")).status());
        }
        assertTrue(consumer.post("/api/v1/pull/open", Map.of("queue", "mine")).json().path("created").asBoolean());
    }

    @Test
    default void aConsumerEndsOnlyQueuesWithTemporaryNames() {
        UUID tenant = UUID.randomUUID();
        TestCaller consumer = as(tenant, "consume:*");
        TestCaller owner = as(tenant, "read-write:mine");
        owner.post("/api/v1/pull/open", Map.of("queue", "mine", "options", List.of("maxWaitTimeSeconds=900"), "lifetimeSeconds", 900));

        assertLacks("read-write on the queue mine", consumer.post("/api/v1/pull/close", Map.of("queue", "mine")));
        assertLacks("read-write on the queue mine", consumer.post("/api/v1/pull/open", Map.of("queue", "mine", "lifetimeSeconds", 1)));

        assertEquals(900, server().database().number(
            "select l.seconds from lockstep.lifetime l join lockstep.queue q on q.id = l.queue_id where q.tenant = ?", tenant));
        assertTrue(owner.post("/api/v1/pull/close", Map.of("queue", "mine")).json().path("deleted").asBoolean());
        for (String name : List.of("temporary.lockstep." + tenant, "topic.temporary.lockstep." + tenant)) {
            consumer.post("/api/v1/pull/open", Map.of("queue", name, "options", List.of("ordered=false"), "lifetimeSeconds", 60));
            assertTrue(consumer.post("/api/v1/pull/close", Map.of("queue", name)).json().path("deleted").asBoolean());
        }
    }

    @Test
    default void pushesAndPopsCreateQueuesWithTheDefaultsAlone() {
        UUID tenant = UUID.randomUUID();
        TestCaller service = as(tenant, "consume:*", "write-only:*");
        Function<String, Map<String, ?>> item = queue -> Map.of("queue", queue, "payload", 1, "namespace", "theirs",
            "options", Map.of("maxWaitTimeSeconds", 1));

        service.get("/api/v1/pop/queue/popped?leaseSeconds=1&maxWaitTimeSeconds=1&namespace=theirs");
        service.post("/api/v1/push", Map.of("items", List.of(item.apply("pushed"))));
        service.post("/api/v1/transaction", Map.of("operations", List.of(Map.of("type", "push", "items", List.of(item.apply("step"))))));

        assertEquals(List.of("popped 60 0", "pushed 60 0", "step 60 0"), server().database().texts(
            "select concat_ws(' ', namespace, lease_time, max_wait_time_seconds) from lockstep.queue where tenant = ? order by 1", tenant));
    }

    @Test
    default void whoeverConfiguresAQueueChoosesItsNamespace() {
        UUID tenant = UUID.randomUUID();
        TestCaller owner = as(tenant, "read-write:mine.*");
        owner.post("/api/v1/configure", Map.of("queue", "mine.a", "namespace", "theirs"));
        owner.post("/api/v1/push", Map.of("items", List.of(item("mine.a"))));

        assertEquals(1, as(tenant, "read-write").get("/api/v1/pop?namespace=theirs&wait=true").json().path("messages").size());
    }

    @Test
    default void aSecondQueueOfACallNeedsItsOwnRight() {
        UUID tenant = UUID.randomUUID();
        TestCaller owner = as(tenant, "read-write:mine", "write-only:target");
        Map<String, Object> dead = ack(leased(tenant, "mine"));
        dead.put("status", "dlq");
        owner.post("/api/v1/ack", dead);
        String id = owner.get("/api/v1/dlq?queue=mine").json().at("/messages/0/id").asText();
        assertLacks("write-only on the queue theirs", owner.post("/api/v1/dlq/" + id + "/replay", Map.of("queue", " theirs ")));
        assertLacks("read-write on the queue of this dead letter", as(tenant, "admin:other").post("/api/v1/dlq/replay",
            Map.of("ids", List.of(id))));
        assertEquals(403, owner.post("/api/v1/dlq/replay", Map.of("partition", "Default")).status());
        assertEquals("moved", owner.post("/api/v1/dlq/" + id + "/replay", Map.of("queue", "target")).json().get("result").asText());

        assertEquals(200, as(tenant, "read-write:theirs").send("PUT", "/api/v1/schedules/s", schedule("theirs")).status());
        assertLacks("read-write on the queue of this schedule", owner.send("PUT", "/api/v1/schedules/s", schedule("mine")));
        assertLacks("read-write on the queue mine", as(tenant, "read-write:theirs").send("PUT", "/api/v1/schedules/s", schedule("mine")));
        for (String method : List.of("PUT", "POST")) {
            String declaration = "/api/v1/schedules/s/declaration?instance=7c9e6679-7425-40de-944b-e07fc1f90ae7";
            assertLacks("read-write on the queue of this schedule", owner.send(method, declaration, schedule("mine")));
            assertLacks("read-write on the queue mine", as(tenant, "read-write:theirs").send(method, declaration, schedule("mine")));
        }
        assertEquals(200, as(tenant, "read-write:theirs", "read-write:mine").send("PUT", "/api/v1/schedules/s", schedule("mine")).status());

        List<Object> waiting = List.of(timer("target", "theirs"));
        assertLacks("read-only or consume on the queue theirs", owner.post("/api/v1/timers", waiting));
        for (TestCaller allowed : List.of(as(tenant, "write-only:target", "consume:theirs"), as(tenant, "write-only:target",
            "read-only:theirs"),
            as(tenant, "write-only"), as(tenant, "write-only", "consume:other"))) {
            assertEquals(200, allowed.post("/api/v1/timers", waiting).status());
        }
        assertLacks("consume on the queue theirs", owner.get("/api/v1/pop/queue/theirs?wait=true&timeout=1"));
        assertEquals(204, owner.get("/api/v1/pop/queue/mine/partition/p?wait=true&timeout=1").status());
        assertEquals(403, owner.post("/api/v1/consumer-groups/g/subscription", Map.of("queue", "theirs", "where", "")).status());
        assertEquals(403, owner.post("/api/v1/consumer-groups/positions", Map.of("consumerGroup", "g")).status());
        assertEquals(403, owner.post("/api/v1/traces", Map.of("transactionId", "t")).status());
    }

    /** Periodic jobs add round trips, so the test looks for a step between them. A look-up would add two to every step. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    default void aStepWithPatternsTakesItsThreeRoundTrips(boolean namesLease) {
        UUID tenant = UUID.randomUUID();
        TestCaller service = as(tenant, "consume:mine", "write-only:next");
        Awaitility.await().atMost(Duration.ofSeconds(60)).pollInterval(Duration.ofMillis(20)).until(() -> {
            Map<String, Object> ack = ack(leased(tenant, "mine"));
            if (!namesLease) {
                ack.remove("leaseId");
            }
            Map<String, Object> step = Map.of("operations", List.of(ack, Map.of("type", "push", "items", List.of(item("next")))));
            long before = wire().roundTrips();
            assertTrue(service.post("/api/v1/transaction", step).json().get("success").asBoolean());
            return wire().roundTrips() - before;
        }, roundTrips -> roundTrips == 3);
    }

    /** After a restore, an id that the node remembers may belong to another queue. */
    @Test
    default void refusesNoAckFromMemory() {
        UUID tenant = UUID.randomUUID();
        Map<String, Object> ack = ack(leased(tenant, "former"));
        assertEquals(403, as(tenant, "consume:mine").post("/api/v1/ack", ack).status());

        server().database().execute("update lockstep.queue set name = 'mine' where tenant = ?::uuid", tenant.toString());

        assertTrue(as(tenant, "consume:mine").post("/api/v1/ack", ack).json().at("/0/success").asBoolean());
    }

    @Test
    default void checksTheNameThatARouteDecodes() {
        UUID tenant = UUID.randomUUID();
        List.of("a/b+c", "a;x", "a").forEach(queue -> leased(tenant, queue));
        TestCaller reader = as(tenant, "read-only:a/b+c", "read-only:a;x");

        assertEquals("a/b+c", reader.get("/api/v1/status/queues/a%2Fb+c").json().at("/queue/name").asText());
        assertEquals("a;x", reader.get("/api/v1/status/queues/a%3Bx").json().at("/queue/name").asText());
        assertEquals(1, reader.get("/api/v1/messages?queue=a%2Fb%2Bc").json().get("messages").size());
        assertLacks("read-only on the queue a/b c", reader.get("/api/v1/messages?queue=a%2Fb+c"));
        assertFalse(reader.get("/api/v1/status/queues/a;x").text().contains("\"name\":\"a\""));
        assertFalse(as(tenant, "read-only:a").get("/api/v1/status/queues/a;x").text().contains("\"name\":\"a;x\""));
    }

    @Test
    default void showsEveryTokenItsRights() {
        UUID tenant = UUID.randomUUID();
        JsonNode me = as(tenant, "consume:orders", "other", "write-only:receipts.*").get("/api/v1/me").json();

        assertEquals("null [\"consume:orders\",\"write-only:receipts.*\"] false", me.get("role") + " " + me.get("rights") + " "
            + me.get("mayOperate"));
        assertEquals("[\"write-only\"]", as(tenant, "write-only").get("/api/v1/me").json().get("rights").toString());
    }

    @Test
    @EnabledIf(value = "dev.lockstep.console.Browser#isWanted", disabledReason = "there is no chromium or no chromedriver on the PATH")
    default void theConsoleAsksForARoleWithoutAPattern() {
        try (Browser browser = Browser.start(server().httpPort())) {
            browser.wide("light");
            browser.open("#/");
            browser.await("#token").sendKeys(TestCaller.token(Map.of("roles", List.of("admin:<b>shop.*", "write-only"))), Keys.ENTER);
            browser.awaitText("main", "The console needs a role without a pattern");
            browser.awaitText("main", "write-only, admin:<b>shop.*");
            browser.picture("login-with-patterns");
            browser.await("#token").sendKeys(TestCaller.token(Map.of("roles", List.of("admin:shop.*", "read-only"))), Keys.ENTER);
            browser.awaitText(".foot", "read-only");
        }
    }

    /** Until the node notices a restore, an id that it remembers may be a partition of another queue. Renaming the queue does the same. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    default void allowsNothingFromMemoryAlone(boolean ordered) {
        UUID tenant = UUID.randomUUID();
        TestCaller service = as(tenant, "consume:mine");
        as(tenant, "admin").post("/api/v1/configure", Map.of("queue", "mine", "ordered", ordered));
        JsonNode settled = leased(tenant, "mine");
        assertTrue(service.post("/api/v1/ack", ack(settled)).json().at("/0/success").asBoolean());
        JsonNode open = leased(tenant, "mine");
        String lease = open.get("leaseId").asText();
        String madeUp = "00000000" + lease.substring(8);

        server().database().execute("update lockstep.queue set name = 'theirs' where tenant = ?::uuid", tenant.toString());

        for (JsonNode message : List.of(settled, open)) {
            for (String named : Arrays.asList(madeUp, lease, null)) {
                Map<String, Object> ack = ack(message);
                ack.put("leaseId", named);
                assertLacks("consume on the queue of this partition", service.post("/api/v1/ack", ack));
                Response step = service.post("/api/v1/transaction", Map.of("operations", List.of(ack)));
                assertEquals("403 forbidden", step.status() + " " + step.json().get("reason").asText());
            }
        }
        assertLacks("consume on the queue of this lease", service.post("/api/v1/lease/" + lease + "/extend", "{}"));
        JsonNode acked = as(tenant, "consume:theirs").post("/api/v1/ack", ack(open)).json().get(0);
        assertTrue(acked.get("success").asBoolean() && !acked.get("noop").asBoolean(), acked::toString);
    }

    private TestCaller as(UUID tenant, String... roles) {
        return TestCaller.with(server().http(), Map.of("roles", List.of(roles))).of(tenant);
    }

    private JsonNode leased(UUID tenant, String queue) {
        as(tenant, "write-only:" + queue).post("/api/v1/push", Map.of("items", List.of(item(queue))));
        return as(tenant, "consume:" + queue).get("/api/v1/pop/queue/" + queue + "?batch=1&wait=true").json().at("/messages/0");
    }

    private void assertAsToday(UUID tenant, String method, String path, Object body) {
        Response plain = as(tenant, "admin").send(method, path, body);
        Response limited = as(tenant, "admin:mine").send(method, path, body);

        assertEquals(plain.status() + plain.text(), limited.status() + limited.text(), path);
    }

    private static void assertLacks(String right, Response response) {
        assertEquals("403 forbidden Insufficient permissions: the token lacks the right " + right,
            response.status() + " " + response.json().path("code").asText() + " " + response.json().path("error").asText());
    }

    private static Map<String, Object> item(String queue) {
        return Map.of("queue", queue, "payload", 1);
    }

    private static Map<String, Object> ack(JsonNode message) {
        return new HashMap<>(Map.of("type", "ack", "transactionId", message.get("transactionId"), "partitionId", message.get("partitionId"),
            "leaseId", message.get("leaseId")));
    }

    private static Map<String, Object> schedule(String queue) {
        return Map.of("everySeconds", 86_400, "queue", queue, "payload", 1);
    }

    private static Map<String, Object> timer(String queue, String after) {
        Map<String, Object> timer = new HashMap<>(Map.of("op", "schedule", "queue", queue, "timerKey", "k", "txn", "t",
            "delayMs", 3_600_000, "payload", "MQ=="));
        if (after != null) {
            timer.put("after", Map.of("bundle", "b", "queues", List.of(after)));
        }
        return timer;
    }
}
