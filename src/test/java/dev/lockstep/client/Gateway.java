package dev.lockstep.client;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** A proxy in front of the test server, which may answer steps in its place. */
public final class Gateway implements AutoCloseable {
    static final URI SERVER = URI.create("http://localhost:" + Integer.getInteger("test.http.port"));

    /** @param forwards whether the server gets the step all the same */
    record Answer(boolean forwards, int status, String body) {
    }

    private final HttpClient http = HttpClient.newHttpClient();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final AtomicInteger steps = new AtomicInteger();
    private final HttpServer proxy = HttpServer.create(new InetSocketAddress("localhost", 0), 0);
    private volatile Predicate<String> isRefused = body -> false;
    private volatile int statusOfRefusal;

    /** Passes all calls until it is told to refuse some. */
    public Gateway() throws IOException {
        this(step -> null);
    }

    /** @param answers for each step by its number, from 0; null for the answer of the server */
    Gateway(IntFunction<Answer> answers) throws IOException {
        this(answers, UnaryOperator.identity());
    }

    /** @param responses sees and may change what the server answers to any call */
    Gateway(IntFunction<Answer> answers, UnaryOperator<Answer> responses) throws IOException {
        this(answers, responses, UnaryOperator.identity());
    }

    /** @param paths changes the path and query of a call */
    Gateway(IntFunction<Answer> answers, UnaryOperator<Answer> responses, UnaryOperator<String> paths) throws IOException {
        proxy.setExecutor(threads);
        proxy.createContext("/", exchange -> {
            try (exchange) {
                Answer own = exchange.getRequestURI().getPath().endsWith("/transaction") ? answers.apply(steps.getAndIncrement()) : null;
                Answer real = own == null || own.forwards() ? responses.apply(forward(exchange, paths)) : null;
                Answer answer = own == null ? real : own;
                byte[] body = answer.body().getBytes(StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(answer.status(), body.length == 0 ? -1 : body.length);
                exchange.getResponseBody().write(body);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        proxy.start();
    }

    /** Answers 403 to the calls whose body matches. */
    void refuse(Predicate<String> bodies) {
        refuse(403, bodies);
    }

    public void refuse(int status, Predicate<String> bodies) {
        statusOfRefusal = status;
        isRefused = bodies;
    }

    private Answer forward(HttpExchange exchange, UnaryOperator<String> paths) throws IOException, InterruptedException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        HttpRequest.Builder request = HttpRequest.newBuilder(SERVER.resolve(paths.apply(exchange.getRequestURI().toString())))
            .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(body));
        if (isRefused.test(new String(body, StandardCharsets.UTF_8))) {
            return new Answer(false, statusOfRefusal, "");
        }
        exchange.getRequestHeaders().getOrDefault("Idempotency-Key", List.of()).forEach(key -> request.header("Idempotency-Key", key));
        HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
        return new Answer(true, response.statusCode(), response.body());
    }

    public LockstepClient client(Duration patience) {
        return new LockstepClient(URI.create("http://localhost:" + proxy.getAddress().getPort())).patience(patience);
    }

    /** How many steps have arrived. */
    int steps() {
        return steps.get();
    }

    @Override
    public void close() {
        proxy.stop(0);
        threads.shutdownNow();
    }
}
