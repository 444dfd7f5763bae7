package dev.lockstep.platform.cell;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.console.Browser;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.StepRequest;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.TokensAndCells;
import dev.lockstep.worker.passing.PassingHandler;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.openqa.selenium.Keys;

/**
 * One server with three cells. Each cell numbers its queues and partitions from 1, so what belongs to one would be taken for something of
 * another if anything in the server mixed them up.
 */
class CellsIT {
    private static final String FIRST = "lockstep";

    private static TestDatabase database;
    private static ServerProcess server;

    /** A tenant with its calls. */
    private record Tenant(UUID id) {
        static Tenant in(String cell) {
            Tenant tenant = new Tenant(UUID.randomUUID());
            assertEquals(200, tenant.assign(cell).status());
            return tenant;
        }

        Response assign(String cell) {
            return http().put("/api/v1/cells/" + cell + "/tenants/" + id, Map.of());
        }

        Response call(String method, String path, Object body) {
            return http().send(method, path, body, Map.of("x-queen-tenant", id.toString()));
        }

        Response push(String queue, Object payload) {
            Response pushed = call("POST", "/api/v1/push", Map.of("items", List.of(Broker.item(queue, "p", null, payload))));
            assertEquals(201, pushed.status(), pushed::text);
            return pushed;
        }

        List<JsonNode> pop(String queue) {
            return Broker.messages(call("GET", "/api/v1/pop/queue/" + queue + "?consumerGroup=g&subscriptionMode=all&batch=10", null));
        }

        CompletableFuture<Response> await(String queue, int millis) {
            return http().sendAsync("GET", "/api/v1/pop/queue/" + queue + "?consumerGroup=g&subscriptionMode=all&wait=true&timeout=" + millis,
                null, Map.of("x-queen-tenant", id.toString()));
        }
    }

    @BeforeAll
    static void start() {
        server = TokensAndCells.server();
        database = server.database();
    }

    private static Http http() {
        return server.http().withToken(TokensAndCells.adminToken());
    }

    /** How many queues the tenant has in each cell. */
    private static List<Long> queues(Tenant tenant) {
        return List.of(count("eu", "queue", tenant), count("us", "queue", tenant), count(FIRST, "queue", tenant));
    }

    private static long count(String cell, String table, Tenant tenant) {
        return database.number("select count(*) from " + cell + "." + table + " where tenant = ?", tenant.id());
    }

    @Test
    @EnabledIf(value = "dev.lockstep.console.Browser#isWanted", disabledReason = "there is no chromium or no chromedriver on the PATH")
    void theConsoleShowsTheChosenCell() {
        http().send("POST", "/api/v1/configure", Map.of("queue", "only-in-eu"), Map.of("x-lockstep-cell", "eu"));
        assertEquals(0, Tenant.in("eu").call("GET", "/api/v1/me", null).json().get("cells").size());
        try (Browser browser = Browser.start(server.httpPort())) {
            browser.wide("light");
            browser.open("#/");
            browser.await("#token").sendKeys(TokensAndCells.adminToken(), Keys.ENTER);
            browser.awaitText(".foot", "admin");
            browser.open("#/queues/only-in-eu");
            browser.awaitText("h1", "Not found");
            browser.fill("cell", "eu");
            browser.awaitText(".band", "You are viewing the cell eu");
            browser.run("location.hash = '#/queues/only-in-eu'");
            browser.awaitText("h1", "only-in-eu");
        }
    }

    @Test
    void measuresEachCellAndShowsTenantsNoTotals() {
        Awaitility.await().until(() -> http().get("/metrics/prometheus").text()
            .matches("(?s).*lockstep_storage_used_bytes\\{cell=\"eu\"} [1-9].*"));
        JsonNode report = Tenant.in("eu").call("GET", "/api/v1/resources/storage", null).json();
        assertEquals("[] false", report.get("queues") + " " + report.has("cell"));
    }

    @Test
    void eachTenantWorksInTheSchemaOfItsCell() {
        Tenant eu = Tenant.in("eu");
        Tenant us = Tenant.in("us");
        Tenant unassigned = new Tenant(UUID.randomUUID());
        for (Tenant tenant : List.of(eu, us, unassigned)) {
            tenant.push("orders", tenant.id().toString());
            JsonNode taken = tenant.pop("orders").get(0);
            assertEquals(tenant.id().toString(), taken.get("data").textValue());
            Response step = tenant.call("POST", "/api/v1/transaction",
                new StepRequest().ack(taken).push("done", "p", null, 1).increment("steps", "n").timer("later", "t", 1));
            assertTrue(step.json().get("success").booleanValue(), step::text);
            assertEquals(1, tenant.call("GET", "/api/v1/kv/steps/n", null).json().get("value").intValue());
            // the job of its cell fires the timer
            Awaitility.await().until(() -> !tenant.pop("later").isEmpty());
        }
        assertEquals(List.of(3L, 0L, 0L), queues(eu));
        assertEquals(List.of(0L, 3L, 0L), queues(us));
        assertEquals(List.of(0L, 0L, 3L), queues(unassigned));
    }

    @Test
    void aWaitingPopGetsTheMessagesOfItsCellAlone() {
        Tenant eu = Tenant.in("eu");
        Tenant us = Tenant.in("us");
        CompletableFuture<Response> waiting = eu.await("wake", 60_000);
        CompletableFuture<Response> inVain = us.await("wake", 2000);
        Awaitility.await().until(() -> count("eu", "queue", eu) + count("us", "queue", us) == 2);
        eu.push("wake", "for eu");
        assertEquals("for eu", Broker.messages(waiting.join()).get(0).get("data").textValue());
        assertEquals(204, inVain.join().status());
    }

    @Test
    void aTenantThatIsMovedFindsItsDataAgainWhenItComesBack() {
        Tenant tenant = Tenant.in("eu");
        tenant.push("kept", 1);
        assertEquals("us", tenant.assign("us").json().get("tenants").get(tenant.id().toString()).textValue());
        assertEquals(List.of(), tenant.pop("kept"));
        assertFalse(tenant.assign(FIRST).json().get("tenants").has(tenant.id().toString()));
        assertEquals(List.of(), tenant.pop("kept"));
        tenant.assign("eu");
        assertEquals(1, tenant.pop("kept").size());
    }

    @Test
    void onlyTheDefaultTenantAssignsTenantsAndWorksInOtherCells() {
        Tenant tenant = Tenant.in("eu");
        assertEquals(403, tenant.call("PUT", "/api/v1/cells/us/tenants/" + tenant.id(), Map.of()).status());
        assertEquals(403, tenant.call("GET", "/api/v1/cells", null).status());
        assertEquals(403, http().send("GET", "/api/v1/resources/queues", null,
            Map.of("x-queen-tenant", tenant.id().toString(), "x-lockstep-cell", "us")).status());
        assertEquals(404, tenant.assign("nowhere").status());
        assertEquals(400, http().put("/api/v1/cells/eu/tenants/00000000-0000-0000-0000-000000000001", Map.of()).status());
        assertEquals(400, http().put("/api/v1/cells/eu/tenants/nobody", Map.of()).status());
        assertTrue(http().get("/api/v1/audit?limit=100").text().contains("/api/v1/cells/eu/tenants/" + tenant.id()));

        Map<String, String> inUs = Map.of("x-lockstep-cell", "us");
        assertEquals(200, http().send("POST", "/api/v1/system/maintenance/pop", Map.of("enabled", true), inUs).status());
        assertTrue(http().send("GET", "/api/v1/system/maintenance/pop", null, inUs).text().contains("true"));
        assertFalse(http().get("/api/v1/system/maintenance/pop").text().contains("true"));
        assertEquals(200, http().send("POST", "/api/v1/system/maintenance/pop", Map.of("enabled", false), inUs).status());
    }

    @Test
    void deletesATenantWhereItIsAndWas() {
        Tenant tenant = Tenant.in("eu");
        tenant.push("left-behind", 1);
        tenant.assign("us");
        tenant.push("gone", 1);
        assertEquals(2, http().delete("/api/v1/resources/tenant?tenant=" + tenant.id()).json().at("/deleted/queues").intValue());
        assertEquals(0, count("eu", "queue", tenant) + count("us", "queue", tenant));
    }

    @Test
    void aPurgeEndsTheAssignment() {
        Tenant tenant = Tenant.in("eu");
        assertEquals(200, http().delete("/api/v1/resources/tenant?tenant=" + tenant.id()).status());
        assertFalse(http().get("/api/v1/cells").json().get("tenants").has(tenant.id().toString()));
    }

    private static void schedule(Tenant tenant) {
        Response saved = tenant.call("PUT", "/api/v1/schedules/tick", Map.of("queue", "ticks", "cron", "0 0 29 2 *", "payload", 7));
        assertEquals(200, saved.status(), saved::text);
    }

    private static void makeSchedulesDue(String cell) {
        database.execute("update " + cell + ".schedule set next_run_at = now(), due_at = now()");
    }

    @Test
    void schedulesFollowTheirTenant() {
        Tenant tenant = Tenant.in("eu");
        schedule(tenant);
        JsonNode before = tenant.call("GET", "/api/v1/schedules/tick", null).json();
        for (String cell : List.of(FIRST, "us", "us")) {
            assertEquals(200, tenant.assign(cell).status());
            assertEquals(before, tenant.call("GET", "/api/v1/schedules/tick", null).json());
        }
        assertEquals(0, count("eu", "schedule", tenant) + count(FIRST, "schedule", tenant));
        makeSchedulesDue("us");
        Awaitility.await().until(() -> !tenant.pop("ticks").isEmpty());
    }

    /** As a node of an earlier version leaves it. */
    @Test
    void aScheduleThatWasLeftBehindDoesNotPush() {
        Tenant gone = Tenant.in("eu");
        Tenant staying = Tenant.in("eu");
        schedule(gone);
        schedule(staying);
        database.execute("update lockstep.tenant_cell set cell = 'us' where tenant = ?", gone.id());
        assertEquals("us", http().get("/api/v1/cells").json().get("tenants").get(gone.id().toString()).textValue());
        makeSchedulesDue("eu");
        Awaitility.await().until(() -> !staying.pop("ticks").isEmpty());
        assertEquals(0, count("eu", "queue", gone));
    }

    @Test
    void handlersWorkForTheDefaultTenant() {
        Broker broker = new Broker(http());
        broker.push(PassingHandler.QUEUE, "p", "m", 1);
        Awaitility.await().until(() -> database.number(PassingHandler.HANDLED) == 1);
        assertEquals(1, Broker.messages(broker.pop(PassingHandler.NEXT_QUEUE, "consumerGroup=g&subscriptionMode=all")).size());
    }

    @Test
    void jobsAndMetricsAreThoseOfEachCell() {
        assertEquals(200, server.management().get("/health/ready").status());
        String metrics = http().get("/metrics/prometheus").text();
        for (String cell : List.of(FIRST, "eu", "us")) {
            for (String job : List.of("poll", "timers", "retention", "statistics")) {
                assertTrue(metrics.contains("lockstep_job_success_age_seconds{cell=\"" + cell + "\",job=\"" + job + "\","), job + " of " + cell);
            }
            assertTrue(metrics.contains("lockstep_attention_items{cell=\"" + cell + "\","), cell);
            assertTrue(metrics.contains("lockstep_requests_refused_total{cell=\"" + cell + "\","), cell);
        }
    }
}
