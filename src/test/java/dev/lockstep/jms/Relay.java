package dev.lockstep.jms;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import dev.lockstep.client.LockstepClient;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/** A proxy in front of the test server, which can hold answers back or act as if the server were away. */
final class Relay implements AutoCloseable {
    static final URI SERVER = URI.create("http://localhost:" + Integer.getInteger("test.http.port"));

    /** What becomes of a call. */
    enum Mode { FORWARD, REFUSE, FREEZE }

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer proxy = HttpServer.create(new InetSocketAddress("localhost", 0), 0);
    private final List<String> calls = new CopyOnWriteArrayList<>();
    private final AtomicInteger held = new AtomicInteger();
    private volatile Mode mode = Mode.FORWARD;
    private volatile Predicate<String> holds = answer -> false;
    private volatile Predicate<String> unknown = path -> false;

    Relay() throws IOException {
        proxy.setExecutor(threads);
        proxy.createContext("/", exchange -> {
            try (exchange) {
                serve(exchange);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        proxy.start();
    }

    private void serve(HttpExchange exchange) throws IOException, InterruptedException {
        String path = exchange.getRequestURI().getPath();
        calls.add(path);
        waitWhile(() -> mode == Mode.FREEZE);
        if (mode == Mode.REFUSE) {
            exchange.sendResponseHeaders(503, -1);
            return;
        }
        HttpRequest.Builder request = HttpRequest.newBuilder(SERVER.resolve(unknown.test(path) ? "/api/v1/unknown"
                : exchange.getRequestURI().toString()))
            .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
        exchange.getRequestHeaders().getOrDefault("Idempotency-Key", List.of()).forEach(key -> request.header("Idempotency-Key", key));
        HttpResponse<byte[]> answer = http.send(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        String seen = path + " " + new String(answer.body(), StandardCharsets.UTF_8);
        if (holds.test(seen)) {
            held.incrementAndGet();
            waitWhile(() -> holds.test(seen));
        }
        exchange.sendResponseHeaders(answer.statusCode(), answer.body().length == 0 ? -1 : answer.body().length);
        exchange.getResponseBody().write(answer.body());
    }

    private synchronized void waitWhile(BooleanSupplier condition) throws InterruptedException {
        while (condition.getAsBoolean()) {
            wait();
        }
    }

    LockstepClient client() {
        return new LockstepClient(URI.create("http://localhost:" + proxy.getAddress().getPort()));
    }

    LockstepConnectionFactory factory() {
        return new LockstepConnectionFactory(client());
    }

    synchronized void set(Mode next) {
        mode = next;
        notifyAll();
    }

    /** Holds back the answers whose path and body have this text. The server has done their work. */
    void hold(String text) {
        holds = answer -> answer.contains(text);
    }

    void awaitHeld() {
        MessagingCase.await().until(() -> held.get() > 0);
    }

    synchronized void letGo() {
        holds = answer -> false;
        notifyAll();
    }

    /** Answers as a server that has no such routes. */
    void without(String... routes) {
        unknown = Set.of(routes)::contains;
    }

    /** How many calls have arrived whose path has this text. */
    long calls(String text) {
        return calls.stream().filter(path -> path.contains(text)).count();
    }

    @Override
    public void close() {
        proxy.stop(0);
        threads.shutdownNow();
    }
}
