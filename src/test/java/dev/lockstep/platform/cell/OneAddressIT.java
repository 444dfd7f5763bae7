package dev.lockstep.platform.cell;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.FreePorts;
import dev.lockstep.testing.HaProxy;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.SqlSession;
import dev.lockstep.testing.TestDatabase;
import dev.lockstep.testing.Tokens;
import dev.lockstep.testing.TokensAndCells;
import dev.lockstep.worker.passing.PassingHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The shipped HAProxy before two installations, each with a node that is down. The server with tokens is {@code eu}. Arquillian's is
 * {@code us}, which only shows where calls arrive.
 */
@ArquillianTest
@RunAsClient
class OneAddressIT {
    private static final String IN_EU = "5b0f3c8e-6f5d-4a77-8a5e-1f2f4f6a7b01";
    private static final String IN_US = "9c4e1d20-3b7a-4f58-b6d1-7e8a9c0b1d02";
    private static final String OWNERS = "select tenant from lockstep.queue where name = ?";

    private final String queue = Broker.unique("routed");
    @TempDir
    private Path folder;

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void eachTenantWorksInItsInstallation() throws IOException {
        try (HaProxy proxy = beforeInstallations()) {
            Broker eu = broker(proxy, IN_EU.toUpperCase(Locale.ROOT));
            Broker us = broker(proxy, IN_US);
            for (int i = 0; i < 3; i++) {
                assertEquals(201, eu.push(queue, "p", null, "eu").status());
                assertEquals(201, us.push(queue, "p", null, "us").status());
            }

            assertEquals(List.of(IN_EU), TokensAndCells.server().database().texts(OWNERS, queue));
            assertEquals(1, TestDatabase.ofTestServer().texts(OWNERS, queue).size());
            assertEquals(List.of("eu", "eu", "eu"), payloads(eu.drain(queue)));
            assertEquals(List.of("us", "us", "us"), payloads(us.drain(queue)));
        }
    }

    @Test
    void aClientOfTheDefaultTenantMeetsHandlersAndSql() throws IOException {
        TestDatabase database = TokensAndCells.server().database();
        try (HaProxy proxy = beforeInstallations(); SqlSession sql = SqlSession.open(database)) {
            Broker shop = broker(proxy, "shop-eu");
            assertEquals(201, shop.push(PassingHandler.QUEUE, queue, queue, 1).status());
            await().until(() -> database.number("select count(*) from passed_row where transaction_id = ?", queue) == 1);
            // other tests count the handler's messages
            for (String name : List.of(PassingHandler.QUEUE, PassingHandler.NEXT_QUEUE)) {
                assertEquals(200, shop.http().delete("/api/v1/resources/queues/" + name).status());
            }

            shop.push(queue, "p", null, "over HTTP");
            sql.ack(Broker.messages(shop.pop(queue, "batch=1")).get(0)).push(queue, "in SQL").commit();

            assertEquals(List.of("in SQL"), payloads(Broker.messages(shop.pop(queue, "wait=true&timeout=60000"))));
        }
    }

    @Test
    void theDefaultTenantsOfInstallationsStayApart() throws IOException {
        try (HaProxy proxy = beforeInstallations()) {
            assertEquals(201, broker(proxy, "shop-eu").push(queue, "p", null, "eu").status());
            assertEquals(201, broker(proxy, "shop-us").push(queue, "p", null, "us").status());
            for (String claim : List.of("00000000-0000-0000-0000-000000000001", "default", "eu", "eu default", IN_EU + " default")) {
                assertEquals(403, broker(proxy, claim).pop(queue, "batch=1").status(), claim);
            }

            assertEquals(List.of(), broker(proxy, IN_EU).drain(queue));
            assertEquals(List.of("us"), payloads(broker(proxy, "shop-us").drain(queue)));
            assertEquals(List.of("eu"), payloads(broker(proxy, "shop-eu").drain(queue)));
        }
    }

    @Test
    void aPathIsFilteredInItsNormalFormAndPassedOnAsItWasSent() throws IOException {
        List<String> arrived = new CopyOnWriteArrayList<>();
        HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        node.createContext("/health", check -> check.sendResponseHeaders(200, -1));
        node.createContext("/", call -> {
            arrived.add(call.getRequestURI().toString());
            call.sendResponseHeaders(200, -1);
        });
        node.start();
        int port = node.getAddress().getPort();
        try (HaProxy proxy = new HaProxy(folder, Map.of("eu1", port, "eu2", port, "us1", port, "us2", port))) {
            Http eu = broker(proxy, IN_EU).http();
            for (String outside : List.of("/api/../metrics", "/api/%2e%2E/ui/", "/api/./../metrics", "/api//../metrics", "/api/..;a/ui/",
                    "/streams/v1/../../../metrics", "/api/..", "/metrics/../api/v1/me")) {
                assertEquals(404, eu.get(outside).status(), outside);
            }
            List<String> names =
                List.of("/api/v1/pop/queue/%2E%2E/partition/%2E%2E?group=%2e", "/api/v1/kv/a/b//.c;d/..%2F..", "/api/v1/me");
            names.forEach(eu::get);

            assertEquals(names, arrived);
        } finally {
            node.stop(0);
        }
    }

    @Test
    void onlyASignedTokenNamesTheTenant() throws IOException {
        try (HaProxy proxy = beforeInstallations()) {
            Http eu = broker(proxy, IN_EU).http();
            Map<String, Object> push = Map.of("items", List.of(Broker.item(queue, "p", null, 1)));
            for (String own : List.of(IN_US, IN_EU, "")) {
                Response refused = eu.send("POST", "/api/v1/push", push, Map.of("X-Queen-Tenant", own));
                assertEquals("400 bad_request", refused.status() + " " + refused.json().get("code").textValue());
            }
            assertEquals(401, proxy.http().post("/api/v1/push", push).status());
            assertEquals(403, proxy.http().withToken("no-token").post("/api/v1/push", push).status());
            assertEquals(403, proxy.http().withToken(TokensAndCells.adminToken()).post("/api/v1/push", push).status());
            assertEquals(403, broker(proxy, UUID.randomUUID().toString()).push(queue, "p", null, 1).status());
            String unsigned = Tokens.secret("HS256", "not-" + Tokens.SECRET).of(Map.of("role", "admin", "tenant", IN_EU));
            assertEquals(401, proxy.http().withToken(unsigned).post("/api/v1/push", push).status());

            assertEquals(List.of(), TokensAndCells.server().database().texts(OWNERS, queue));
            assertEquals(List.of(), TestDatabase.ofTestServer().texts(OWNERS, queue));
        }
    }

    @Test
    void theMetricsOfAllTenantsStayInside() throws IOException {
        try (HaProxy proxy = beforeInstallations()) {
            Http eu = broker(proxy, IN_EU).http();

            assertEquals(200, eu.get("/health").status());
            assertEquals(404, eu.get("/metrics/prometheus").status());
            assertNotEquals(200, eu.get("/api/../metrics/prometheus").status());
        }
    }

    @Test
    void aPopWaitsForItsMessageAndTakesNoneAfterItsClientHasGone() throws IOException {
        try (HaProxy proxy = beforeInstallations()) {
            Broker us = broker(proxy, IN_US);
            try (Socket gone = new Socket("127.0.0.1", proxy.port())) {
                gone.getOutputStream().write(String.join("\r\n", "GET /api/v1/pop/queue/" + queue + "?wait=true&timeout=60000 HTTP/1.1",
                    "Host: localhost", "Authorization: Bearer " + token(IN_US), "", "").getBytes(StandardCharsets.US_ASCII));
                awaitWaitingPops(1);
            }
            awaitWaitingPops(0);
            CompletableFuture<Response> waiting = us.popAsync(queue, "wait=true&timeout=60000");
            awaitWaitingPops(1);

            us.push(queue, "p", null, "late");

            assertEquals(List.of("late"), payloads(Broker.messages(waiting.join())));
        }
    }

    @Test
    void aCallThatANodeDropsIsNotRepeated() throws IOException {
        List<String> arrived = new CopyOnWriteArrayList<>();
        HttpServer node = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        node.createContext("/health", check -> check.sendResponseHeaders(200, -1));
        node.createContext("/api/", call -> {
            arrived.add(call.getRequestMethod());
            call.getRequestBody().readAllBytes();
            call.close();
        });
        node.start();
        int port = node.getAddress().getPort();
        try (HaProxy proxy = new HaProxy(folder, Map.of("eu1", port, "eu2", port, "us1", FreePorts.next(), "us2", FreePorts.next()))) {
            Http eu = broker(proxy, IN_EU).http();
            for (Response lost : List.of(new Broker(eu.overNewConnections()).push(queue, "p", null, 1),
                    new Broker(eu.overNewConnections()).pop(queue, "batch=1"))) {
                assertEquals("502 outcome_unknown", lost.status() + " " + lost.json().get("code").textValue());
            }
            assertEquals(List.of("POST", "GET"), arrived);

            Response unsent = broker(proxy, IN_US).push(queue, "p", null, 1);
            assertEquals("503 retry", unsent.status() + " " + unsent.json().get("code").textValue());
        } finally {
            node.stop(0);
        }
    }

    private HaProxy beforeInstallations() throws IOException {
        return new HaProxy(folder, Map.of("eu1", FreePorts.next(), "eu2", TokensAndCells.server().httpPort(),
            "us1", Integer.parseInt(System.getenv("LOCKSTEP_PORT")), "us2", FreePorts.next()));
    }

    private void awaitWaitingPops(int count) {
        await().atMost(Duration.ofSeconds(45)).until(() -> Http.ofTestServer().get("/api/v1/workers?queue=" + queue).json()
            .get("waitingPops").valueStream().filter(one -> one.get("queue").isTextual())
            .mapToInt(one -> one.get("pops").intValue()).sum() == count);
    }

    private static Broker broker(HaProxy proxy, String tenant) {
        return new Broker(proxy.http().withToken(token(tenant)));
    }

    private static String token(String tenant) {
        return Tokens.secret("HS256", Tokens.SECRET).of(Map.of("role", "admin", "tenant", tenant));
    }

    private static List<String> payloads(List<JsonNode> messages) {
        return messages.stream().map(message -> message.get("data").textValue()).toList();
    }
}
