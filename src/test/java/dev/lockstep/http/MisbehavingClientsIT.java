package dev.lockstep.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.HttpLine;
import dev.lockstep.testing.Json;
import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.Management;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.container.test.api.RunAsClient;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Clients that are slow, close connections, or violate HTTP must not disturb others. If they get a response, it is JSON. */
@ArquillianTest
@RunAsClient
@TestMethodOrder(OrderAnnotation.class)
class MisbehavingClientsIT {
    /** More than the server has threads. */
    private static final int MANY = 100;
    private static final String HOST = " HTTP/1.1\r\nHost: localhost\r\n";

    private static HttpLine idle;
    private static long idleSince;

    private final Broker broker = Broker.ofTestServer();

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @BeforeAll
    static void leaveAConnectionIdle() {
        idle = line().get("/health");
        assertEquals(200, idle.response().status());
        idleSince = System.nanoTime();
    }

    @AfterAll
    static void close() {
        idle.close();
    }

    @Test
    void slowClientsHoldNoThread() {
        List<HttpLine> slow = new ArrayList<>();
        for (int i = 0; i < MANY; i++) {
            slow.add(line().send("POST /api/v1/push" + HOST + "Content-Length: 100\r\n\r\n{\"items\""));
            slow.add(line().send("GET /health" + HOST + "Content-Length: 5\r\n\r\n"));
            slow.add(line().send("POST /api/v1/push" + HOST + "Transfer-Encoding: chunked\r\n\r\n5\r\n{\"ite"));
            slow.add(line().send("POST /api/v1/push HTT"));
        }
        assertQuick(() -> broker.http().overNewConnections().get("/health"), 200);
        assertQuick(() -> broker.push(Broker.unique("slow"), "p", "m", "fine"), 201);

        HttpLine.Response late = slow.get(0).response();
        assertEquals(408, late.status());
        assertEquals("body_too_slow", Json.read(late.text()).get("code").asText());
        slow.forEach(HttpLine::close);
    }

    private static void assertQuick(Supplier<Response> call, int status) {
        long start = System.nanoTime();
        assertEquals(status, call.get().status());
        assertTrue(System.nanoTime() - start < TimeUnit.SECONDS.toNanos(8), "the server was slow");
    }

    @Test
    void stalledUploadsDoNotBlockLargeBodies() {
        List<HttpLine> idle = new ArrayList<>();
        for (int i = 0; i < MANY; i++) {
            idle.add(line().send("POST /api/v1/push" + HOST + "Transfer-Encoding: chunked\r\n\r\n1\r\n{\r\n"));
            idle.add(line().send("POST /api/v1/push" + HOST + "Content-Length: 67000000\r\n\r\n{"));
        }
        assertEquals(201, broker.push(Broker.unique("large"), "p", "m", "x".repeat(30_000_000)).status());
        idle.forEach(HttpLine::close);
    }

    /** The server receives long bodies in parts of a mebibyte. It used to wait forever if a body ended together with a part. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 8})
    void aBodyMayEndWithATurn(int mebibytes) {
        String push = "{\"items\":[{\"queue\":\"" + Broker.unique("turn") + "\",\"payload\":1}]}";
        String body = push + " ".repeat(mebibytes * 1024 * 1024 - push.length());
        for (int i = 0; i < 10; i++) {
            assertEquals(201, broker.http().post("/api/v1/push", body).status());
        }
    }

    @Test
    void deliversToAHalfClosedConnection() {
        String queue = Broker.unique("half");
        broker.push(queue, "p", "m", "one");
        for (String wait : List.of("false", "true")) {
            try (HttpLine line = line().get("/api/v1/pop/queue/" + queue + "?consumerGroup=" + wait + "&subscriptionMode=all&wait="
                + wait)) {
                line.finishSending();
                HttpLine.Response response = line.response();
                assertEquals(200, (response.status() == 100 ? line.response() : response).status());
            }
        }
    }

    @Test
    void anAbortedUploadIsNoServerError() throws IOException {
        Path log = log();
        long logged = Files.size(log);
        String failures = failures();
        for (int i = 0; i < 10; i++) {
            line().send("POST /api/v1/push" + HOST + "Content-Length: 100\r\n\r\n{\"items\"").close();
            line().send("POST /api/v1/push" + HOST + "Transfer-Encoding: chunked\r\n\r\n5\r\n{\"ite\r\n").reset();
        }
        assertEquals(200, broker.http().get("/health").status());
        assertEquals(failures, failures());
        assertEquals("", textFrom(log, logged));
    }

    private String failures() {
        return broker.http().get("/metrics/prometheus").text().lines().filter(line -> line.contains("status=\"5")).toList().toString();
    }

    private static Path log() throws IOException {
        try (Management management = Management.ofTestServer()) {
            return management.log();
        }
    }

    private static String textFrom(Path log, long start) throws IOException {
        byte[] all = Files.readAllBytes(log);
        return new String(all, (int) start, (int) (all.length - start), StandardCharsets.UTF_8);
    }

    @Test
    void sendsNoContinueForABodyOverTheLimit() {
        try (HttpLine line = line().send("POST /api/v1/push" + HOST + "Expect: 100-continue\r\nContent-Length: 99000000\r\n\r\n")) {
            assertEquals(413, line.status());
        }
    }

    /** Known vulnerabilities of HTTP servers: a second request, or a header, that a proxy in front does not see. */
    @ParameterizedTest
    @ValueSource(strings = {"GET /health HTTP/1.1\r\nHost: localhost\r\r\rGET /health HTTP/1.1\r\nHost: localhost\r\n\r\n",
        "GET /health HTTP/1.1\r\nHost: localhost\r\nX: y\rx-queen-tenant: victim\r\n\r\n",
        "GET /health HTTP/1.1\r\n Host: localhost\r\n\r\n"})
    void requestsThatAProxyReadsOtherwiseAreRefused(String request) {
        // if the server accepted it, the first request would change later responses
        broker.http().get("/health");
        try (HttpLine line = line().send(request)) {
            HttpLine.Response response = line.response();
            assertEquals(400, response.status());
            assertEquals("bad_request", Json.read(response.text()).get("code").asText());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"/%ff", "/%", "/api/v1/pop/queue/%zz", "/api/v1/pop/queue/a%c3(", "/api/v1/pop?namespace=%ff",
        "/WEB-INF/web.xml", "/nothing"})
    void whateverIsWrongWithAPathTheErrorIsJson(String path) throws IOException {
        broker.http().get("/health");
        long logged = Files.size(log());
        try (HttpLine line = line().get(path)) {
            HttpLine.Response response = line.response();
            assertTrue(response.status() == 400 || response.status() == 404, response.toString());
            assertTrue(Json.read(response.text()).get("error").isTextual(), response.toString());
        }
        assertEquals("", textFrom(log(), logged));
    }

    @Test
    void refusesPagesOfOtherSites() {
        Response response = broker.http().send("GET", "/api/v1/pop/queue/q?autoAck=true", null, Map.of("Sec-Fetch-Site", "cross-site"));
        assertEquals(403, response.status());
        assertEquals("cross_site", response.json().get("code").asText());
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void keepsAnIdleConnectionOpen() throws InterruptedException {
        // longer than the timeout of a write
        TimeUnit.NANOSECONDS.sleep(idleSince + TimeUnit.SECONDS.toNanos(17) - System.nanoTime());
        assertEquals(200, idle.get("/health").response().status());
    }

    private static HttpLine line() {
        return HttpLine.to(Integer.getInteger("test.http.port"));
    }
}
