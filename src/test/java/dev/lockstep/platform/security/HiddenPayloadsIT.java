package dev.lockstep.platform.security;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.console.Browser;
import dev.lockstep.platform.security.Routes.Route;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.ServerProcess;
import dev.lockstep.testing.TokensAndCells;
import dev.lockstep.worker.mapping.OwnMapperHandler;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIf;
import org.openqa.selenium.Keys;

/** A server that hides payloads from callers that may only read. */
class HiddenPayloadsIT {
    /** The name of everything that the test creates, so that the parameters of a route lead to it. */
    private static final String NAME = "accounts";
    private static final String SECRET = "iban-de89-3704";
    private static final String SECRET_IN_BASE64 = Base64.getEncoder().encodeToString(('"' + SECRET + '"').getBytes(StandardCharsets.UTF_8));
    private static final String SECRET_HEADER = "card-4111";
    private static final String SECRET_FILTER = "erika-mustermann";
    private static final Map<String, String> HEADERS = Map.of("card", SECRET_HEADER);

    /** The routes that show payloads to those who may read them. */
    private static final Set<String> WITH_PAYLOADS = Set.of("GET /api/v1/dlq", "GET /api/v1/kv/{ns}/{key}", "GET /api/v1/messages",
        "GET /api/v1/messages/{partitionId}/{transactionId}", "GET /api/v1/schedules", "GET /api/v1/schedules/{name}",
        "GET /api/v1/timers/{queue}/{timerKey}", "GET /api/v1/traces/by-name/{name}", "GET /api/v1/traces/{partitionId}/{transactionId}",
        "POST /api/v1/resources/kv/list", "GET /api/v1/archive", "GET /api/v1/resources/queues/{queue}/delayed",
        "GET /api/v1/resources/queues/{queue}/unsettled");
    /** These would be of no use without them. */
    private static final Set<String> REFUSED = Set.of("GET /api/v1/messages/search", "POST /api/v1/fetch", "POST /streams/v1/state/get",
        "GET /api/v1/dlq/export");

    private static ServerProcess server;
    private static TestCaller admin;
    private static TestCaller reader;
    private static String partition;
    private static String query;

    @BeforeAll
    static void start() {
        server = TokensAndCells.server();
        admin = TestCaller.with(server.http(), Map.of("role", "admin"));
        reader = TestCaller.with(server.http(), Map.of("roles", List.of("read-only", "write-only")));
        fill();
    }

    /** Stores the secret wherever a client can store a payload. */
    private static void fill() {
        admin.post("/api/v1/push", Map.of("items", Stream.of("dead", NAME).map(id -> Map.of("queue", NAME, "partition", NAME,
            "transactionId", id, "payload", SECRET, "headers", HEADERS)).toList()));
        JsonNode message = admin.get("/api/v1/pop/queue/accounts?consumerGroup=accounts&subscriptionMode=all&batch=1").json().at("/messages/0");
        partition = message.get("partitionId").asText();
        admin.post("/api/v1/ack", Map.of("transactionId", "dead", "partitionId", partition, "leaseId", message.get("leaseId"), "consumerGroup", NAME,
            "status", "dlq"));
        server.database().execute("select lockstep.archive_message(?::bigint, 0, ?)", partition, NAME);
        admin.post("/api/v1/push", Map.of("items", List.of(Map.of("queue", NAME, "partition", NAME, "payload", SECRET, "headers", HEADERS,
            "delayMs", 3_600_000))));
        // a route has this name, and shows the group that has it too
        admin.get("/api/v1/pop/queue/accounts?consumerGroup=positions&subscriptionMode=all");
        admin.get("/api/v1/pop/queue/accounts?consumerGroup=filtered&subscriptionMode=all&where=data.owner%3D%27nobody%27");
        admin.post("/api/v1/consumer-groups/filtered/subscription",
            Map.of("queue", NAME, "where", "data.owner = '" + SECRET_FILTER + "'"));
        admin.post("/api/v1/pull/join", Map.of("queue", NAME, "consumerGroup", "selective", "description", "selector " + SECRET_FILTER));
        admin.post("/api/v1/traces", Map.of("transactionId", NAME, "partitionId", partition, "traceNames", List.of(NAME), "data", SECRET));
        admin.send("PUT", "/api/v1/kv/accounts/accounts", Map.of("value", SECRET, "forever", true));
        admin.send("PUT", "/api/v1/schedules/accounts", Map.of("everySeconds", 3600, "queue", NAME, "payload", SECRET, "headers", HEADERS));
        admin.post("/api/v1/timers", List.of(Map.of("op", "schedule", "queue", NAME, "timerKey", NAME, "txn", NAME, "delayMs", 3_600_000,
            "payload", SECRET_IN_BASE64, "headers", HEADERS)));
        admin.post("/api/v1/system/steps", Map.of("enabled", true));
        admin.post("/api/v1/transaction", Map.of("operations", List.of(Map.of("type", "push", "items", List.of(Map.of("queue", NAME, "payload", SECRET))))));
        query = admin.post("/streams/v1/queries", Map.of("name", NAME, "source_queue", NAME, "config_hash", "1")).json().get("query_id").asText();
        admin.post("/streams/v1/cycle", Map.of("query_id", query, "partition_id", partition, "state_ops",
            List.of(Map.of("type", "upsert", "key", NAME, "value", SECRET))));
    }

    /** Calls a route with names that exist. */
    private static Response call(TestCaller caller, Route route) {
        String step = admin.get("/api/v1/steps").json().at("/steps/0/id").asText();
        String path = route.path().replace("{partitionId}", partition).replace("/steps/{id}", "/steps/" + step).replaceAll("\\{[^}]*}", NAME);
        return route.verb().equals("POST") ? caller.post(path, body(route))
            // the routes of keys refuse any query
            : caller.get(path.contains("/kv/") ? path : path + "?queue=accounts&q=accounts&text=iban");
    }

    private static Map<String, Object> body(Route route) {
        return switch (route.path()) {
            case "/api/v1/resources/kv/list" -> Map.of("namespace", NAME);
            case "/streams/v1/state/get" -> Map.of("query_id", query, "partition_id", partition);
            default -> Map.of("consumerGroup", NAME, "entries", List.of(Map.of("queue", NAME, "partition", NAME, "offset", 0, "timestamp", 0)));
        };
    }

    private static boolean showsPayload(Response response) {
        return response.text().contains(SECRET) || response.text().contains(SECRET_IN_BASE64);
    }

    private static List<Route> routesOfReaders() {
        return Routes.all().stream().filter(route -> Role.READ_ONLY.may(route.level())).toList();
    }

    @Test
    void hidesPayloadsByTheRoleOnTheirQueue() {
        TestCaller onlyReads = TestCaller.with(server.http(), Map.of("roles", List.of("read-only:" + NAME, "consume:" + NAME, "admin:other")));
        TestCaller owns = TestCaller.with(server.http(), Map.of("roles", List.of("read-only", "read-write:" + NAME)));
        for (String path : List.of("/api/v1/dlq?queue=" + NAME, "/api/v1/messages/" + partition + "/" + NAME, "/api/v1/schedules/" + NAME,
            "/api/v1/kv/" + NAME + "/" + NAME)) {
            assertTrue(owns.get(path).text().contains(SECRET), path);
            String hidden = onlyReads.get(path).text();
            assertTrue(hidden.contains("\"payloadAvailable\":false") && !hidden.contains(SECRET), hidden);
        }
        assertFalse(owns.get("/api/v1/dlq").text().contains(SECRET));
        List<Object> get = List.of(Map.of("op", "get", "ns", NAME, "key", NAME));
        Map.of("/api/v1/kv", get, "/api/v1/transaction", Map.of("kv", get),
            "/api/v1/fetch", Map.of("entries", List.of(Map.of("queue", NAME, "partition", NAME, "offset", 0)))).forEach((path, body) -> {
                assertTrue(owns.post(path, body).text().contains(SECRET), path);
                assertEquals(403, onlyReads.post(path, body).status(), path);
            });
    }

    @Test
    void showsNoPayloadToReaders() {
        assertAll(routesOfReaders().stream().map(route -> () -> {
            Response response = call(reader, route);
            assertFalse(showsPayload(response), () -> route + ": " + response.text());
            int success = route.toString().equals("POST /api/v1/intake/hint") ? 204 : 200;
            assertEquals(REFUSED.contains(route.toString()) ? 403 : success, response.status(), () -> route + ": " + response.text());
            assertEquals(WITH_PAYLOADS.contains(route.toString()), response.text().contains("\"payloadAvailable\":false"),
                () -> route + ": " + response.text());
            assertFalse(response.text().contains("\"payloadAvailable\":true"), () -> route + ": " + response.text());
        }));
    }

    /** A new route that shows payloads is one of these, and the other test has called it. */
    @Test
    void showsThemToOthers() {
        Set<String> expected = Stream.concat(WITH_PAYLOADS.stream(), REFUSED.stream()).collect(Collectors.toCollection(TreeSet::new));
        for (String role : List.of("admin", "read-write")) {
            TestCaller caller = TestCaller.with(server.http(), Map.of("role", role));
            assertEquals(expected, routesOfReaders().stream().filter(route -> showsPayload(call(caller, route))).map(Route::toString)
                .collect(Collectors.toCollection(TreeSet::new)), role);
        }
    }

    /** The reader asks second, so that it would get what the server has kept of its response to the admin. */
    @Test
    void hidesFiltersLikePayloads() {
        Awaitility.await().atMost(Duration.ofSeconds(60))
            .until(() -> admin.get("/api/v1/resources/backlogs?queue=accounts").text().contains(SECRET_FILTER));
        List<Route> withFilters = routesOfReaders().stream().filter(route -> call(admin, route).text().contains(SECRET_FILTER)).toList();
        assertTrue(withFilters.stream().map(Route::toString).toList().containsAll(List.of("GET /api/v1/audit",
            "GET /api/v1/consumer-groups", "GET /api/v1/resources/backlogs")), withFilters::toString);
        assertEquals(List.of(), withFilters.stream().filter(route -> call(reader, route).text().contains(SECRET_FILTER)).toList());
    }

    @Test
    void hidesHeadersLikePayloads() {
        List<Route> withHeaders = routesOfReaders().stream().filter(route -> call(admin, route).text().contains(SECRET_HEADER)).toList();
        assertTrue(withHeaders.stream().map(Route::toString).toList().containsAll(List.of("GET /api/v1/dlq", "GET /api/v1/messages",
            "GET /api/v1/messages/{partitionId}/{transactionId}", "GET /api/v1/schedules", "POST /api/v1/fetch")), withHeaders::toString);
        assertEquals(List.of(), withHeaders.stream().filter(route -> call(reader, route).text().contains(SECRET_HEADER)).toList());
    }

    @Test
    void letsNoReaderSearchDeadLettersOrSeeWhatOthersHaveSought() {
        TestCaller owns = TestCaller.with(server.http(), Map.of("roles", List.of("read-only", "read-write:" + NAME)));
        for (String filter : List.of("payloadContains=iban", "where=data%20exists")) {
            assertEquals(403, reader.get("/api/v1/dlq?queue=accounts&" + filter).status());
            assertEquals(403, owns.get("/api/v1/dlq?" + filter).status());
            assertTrue(showsPayload(owns.get("/api/v1/dlq?queue=accounts&" + filter)));
        }
        assertTrue(showsPayload(owns.post("/api/v1/dlq/replay", Map.of("queue", NAME, "payloadContains", "iban", "dryRun", true))));

        admin.post("/api/v1/dlq/replay", Map.of("queue", NAME, "payloadContains", "sought-1"));
        admin.post("/api/v1/dlq/delete", Map.of("queue", NAME, "where", "data = 'sought-2'"));
        admin.send("DELETE", "/api/v1/dlq?queue=accounts&payloadContains=sought-3", null);
        assertTrue(Stream.of("sought-1", "sought-2", "sought-3").allMatch(admin.get("/api/v1/audit").text()::contains));
        assertFalse(reader.get("/api/v1/audit").text().contains("sought-"));
    }

    @Test
    void saysWhyItRefuses() {
        JsonNode refused = reader.get("/api/v1/messages/search?queue=accounts&text=iban").json();

        assertEquals("forbidden", refused.get("code").asText());
        assertEquals("this server hides payloads from callers that may only read", refused.get("error").asText());
    }

    @Test
    @EnabledIf(value = "dev.lockstep.console.Browser#isWanted", disabledReason = "there is no chromium or no chromedriver on the PATH")
    void showsInTheConsoleThatTheyAreHidden() {
        try (Browser browser = Browser.start(server.httpPort())) {
            browser.wide("light");
            browser.open("#/");
            browser.await("#token").sendKeys(TestCaller.token(Map.of("role", "read-only")), Keys.ENTER);
            browser.awaitText(".foot", "read-only");
            // the browser reports the response that asked for the token
            browser.complaints();
            for (String page : List.of("#/messages/P/accounts", "#/messages/P/dead", "#/dead-letters", "#/keys/accounts?key=accounts", "#/traces/accounts")) {
                browser.open(page.replace("P", partition));
                browser.awaitText("main", "hidden");
                assertFalse(browser.await("main").getText().contains("null"), page);
            }
            for (String page : List.of("#/queues/accounts?tab=messages", "#/queues/accounts?tab=messages&text=iban", "#/schedules", "#/timers", "#/audit",
                "#/partitions/P")) {
                browser.open(page.replace("P", partition));
                assertFalse(browser.await("main").getText().contains("null"), page);
                assertTrue(browser.all("input[aria-label='Text in the payload']").isEmpty(), page);
            }
            assertEquals(List.of(), browser.complaints());
        }
    }

    @Test
    void aHandlersOwnMapperQuotesNoPayloadInErrorsOrInTheLog() throws IOException {
        String secret = "pin-of-erika";
        admin.post("/api/v1/push", Map.of("items", List.of(Map.of("queue", OwnMapperHandler.QUEUE, "payload", secret))));
        Awaitility.await().atMost(Duration.ofMinutes(1)).until(() -> log().contains("OwnMapperHandler.onMessage"));

        String dead = reader.get("/api/v1/dlq?queue=" + OwnMapperHandler.QUEUE).json().toString();
        admin.post("/api/v1/dlq/delete", Map.of("queue", OwnMapperHandler.QUEUE));

        assertFalse(log().contains(secret), "the log quotes the payload");
        assertTrue(dead.contains("InvalidFormatException") && !dead.contains(secret), dead);
    }

    private static String log() throws IOException {
        return Files.readString(server.log(), StandardCharsets.ISO_8859_1);
    }
}
