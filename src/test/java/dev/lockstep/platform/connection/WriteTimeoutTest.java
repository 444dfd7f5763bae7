package dev.lockstep.platform.connection;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.undertow.Undertow;
import io.undertow.server.HttpServerExchange;
import io.undertow.server.handlers.BlockingHandler;
import io.undertow.server.handlers.HttpContinueAcceptingHandler;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.time.Instant;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.xnio.Options;

/** Long responses that come later than the write timeout after one without a body, on the same connection. */
class WriteTimeoutTest {
    private static final Duration TIMEOUT = Duration.ofMillis(700);
    private static final int LENGTH = 200_000;

    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private Undertow server;

    @BeforeEach
    void start() {
        BlockingHandler handler = new BlockingHandler(WriteTimeoutTest::respond);
        server = Undertow.builder().addHttpListener(0, "localhost").setSocketOption(Options.WRITE_TIMEOUT, (int) TIMEOUT.toMillis())
            .setIoThreads(1).setWorkerThreads(1).setHandler(new HttpContinueAcceptingHandler(exchange -> {
                WriteTimeout.confine(exchange);
                handler.handleRequest(exchange);
            })).build();
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop();
    }

    private static void respond(HttpServerExchange exchange) throws IOException {
        exchange.getInputStream().readAllBytes();
        if (exchange.getRequestURI().equals("/empty")) {
            exchange.setStatusCode(204);
            return;
        }
        if (exchange.getRequestURI().equals("/late")) {
            outlastTimeout();
        }
        exchange.getOutputStream().write(new byte[LENGTH]);
    }

    private static void outlastTimeout() {
        Instant end = Instant.now().plus(TIMEOUT);
        Awaitility.await().until(() -> Instant.now().isAfter(end));
    }

    private int bytesOf(String path, boolean expectsContinue) throws Exception {
        URI uri = URI.create("http://localhost:" + ((InetSocketAddress) server.getListenerInfo().get(0).getAddress()).getPort() + path);
        return client.send(HttpRequest.newBuilder(uri).timeout(Duration.ofSeconds(20)).expectContinue(expectsContinue)
            .POST(HttpRequest.BodyPublishers.ofString("x")).build(), HttpResponse.BodyHandlers.ofByteArray()).body().length;
    }

    @Test
    void sendsAllOfALateResponseAfterAnEmptyOne() throws Exception {
        assertEquals(0, bytesOf("/empty", false));
        assertEquals(LENGTH, bytesOf("/late", false));
    }

    @Test
    void sendsAllOfALateResponseAfterContinue() throws Exception {
        assertEquals(LENGTH, bytesOf("/late", true));
    }

    @Test
    void saysContinueLongAfterAnEmptyResponse() throws Exception {
        assertEquals(0, bytesOf("/empty", false));
        outlastTimeout();
        assertEquals(LENGTH, bytesOf("/now", true));
    }
}
