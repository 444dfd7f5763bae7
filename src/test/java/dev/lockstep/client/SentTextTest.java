package dev.lockstep.client;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.testing.Json;
import java.io.IOException;
import java.net.Authenticator;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Headers, paths and bodies arrive as the caller wrote them, or the caller learns why not. */
class SentTextTest {
    private record Sent(String key, String traceparent, String body) {
    }

    private final List<Sent> sent = new CopyOnWriteArrayList<>();
    private final Step step = new Step().push("q", 1);
    private HttpServer server;
    private LockstepClient.Builder client;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress("localhost", 0), 0);
        server.createContext("/", this::answer);
        server.start();
        client = LockstepClient.builder(URI.create("http://localhost:" + server.getAddress().getPort())).token(() -> "token");
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void answer(HttpExchange exchange) throws IOException {
        try (exchange) {
            sent.add(new Sent(exchange.getRequestHeaders().getFirst("Idempotency-Key"),
                exchange.getRequestHeaders().getFirst("traceparent"),
                new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8)));
            boolean hasToken = exchange.getRequestHeaders().containsKey("Authorization");
            byte[] body = (hasToken ? "{\"transactionId\":\"t\",\"success\":true,\"results\":[{}],\"options\":{}}"
                : "{\"error\":\"Authentication required\"}").getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("WWW-Authenticate", "Bearer");
            exchange.sendResponseHeaders(hasToken ? 200 : 401, body.length);
            exchange.getResponseBody().write(body);
        }
    }

    static Stream<String> invalidKeys() {
        return Stream.of("pay-Müller", "pay-李", " pay", "pay ", "a b", "a\nb", "", "k".repeat(256), '"' + "k".repeat(256) + '"');
    }

    @ParameterizedTest
    @MethodSource("invalidKeys")
    void anInvalidKeyIsNotSent(String key) {
        StepRefusedException refusal = assertThrows(StepRefusedException.class, () -> client.build().apply(step, key));
        assertEquals("bad_request", refusal.code());
        assertTrue(refusal.getMessage().contains("visible ASCII"), refusal.getMessage());
        assertEquals(List.of(), sent);
    }

    @Test
    void aValidKeyIsSentUnchanged() {
        List<String> keys = List.of("!", "pay-M?ller~", "k".repeat(255), '"' + "k".repeat(255) + '"');
        LockstepClient built = client.build();
        keys.forEach(key -> built.apply(step, key));
        assertEquals(keys, sent.stream().map(Sent::key).toList());
    }

    @Test
    void aTokenOutsideAsciiIsNeitherSentNorShown() {
        LockstepClient built = client.token(() -> "secret-ü").build();
        assertFalse(assertThrows(IllegalArgumentException.class, () -> built.apply(step)).getMessage().contains("secret"));
        assertEquals(List.of(), sent);
    }

    @Test
    void anInvalidTraceContextDoesNotFailAStep() {
        client.traceparent(() -> "00-李\n-01").build().apply(step);
        assertEquals(List.of(true), sent.stream().map(one -> one.traceparent() == null).toList());
    }

    @Test
    void halfOfASurrogatePairDoesNotBecomeAnotherName() {
        LockstepClient built = client.build();
        built.apply(new Step().push(Push.to("q", 1).transactionId("\ud83d\ude00 \ud83d")));
        assertEquals("\ud83d\ude00 \ud83d", Json.read(sent.get(0).body()).at("/operations/0/transactionId").asText());
        assertThrows(IllegalArgumentException.class, () -> built.options("q\ud83d"));
    }

    @Test
    void theTokenArrivesBesideAnAuthenticator() {
        LockstepClient built = client.httpClient(HttpClient.newBuilder().authenticator(new Authenticator() { }).build()).build();
        assertDoesNotThrow(() -> built.apply(step));
        assertDoesNotThrow(() -> built.options("q"));
    }

    @Test
    void aMissingTokenIsRefused() {
        LockstepClient built = client.token(() -> null).build();
        assertEquals("Authentication required", assertThrows(CallFailedException.class, () -> built.options("q")).getMessage());
    }
}
