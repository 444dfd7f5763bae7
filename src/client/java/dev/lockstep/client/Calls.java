package dev.lockstep.client;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** The HTTP calls of a client. */
final class Calls {
    private static final Duration TIMEOUT = Duration.ofSeconds(60);

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(Duration.ofSeconds(10)).build();
    private final String server;
    private final Supplier<String> token;
    private final Duration patience;
    /** Keys of a client grow, so those of calls at one time are together in the server's index. */
    private final String keyPrefix = UUID.randomUUID() + "-";
    private final AtomicLong keys = new AtomicLong();

    Calls(URI server, Supplier<String> token, Duration patience) {
        this.server = server.toString().replaceFirst("/$", "");
        this.token = token;
        this.patience = patience;
    }

    Calls with(Duration otherPatience) {
        return new Calls(URI.create(server), token, otherPatience);
    }

    String server() {
        return server;
    }

    /** For how long a step is repeated after its first failure. */
    Duration patience() {
        return patience;
    }

    /** Starts a GET. To cancel the result cancels the call. */
    CompletableFuture<HttpResponse<String>> get(String path) {
        return http.sendAsync(request(path).GET().build(), HttpResponse.BodyHandlers.ofString());
    }

    /** A POST that is not repeated. @param key its {@code Idempotency-Key}, or null */
    HttpResponse<String> post(String path, String body, String key) throws IOException, InterruptedException {
        HttpRequest.Builder request = key == null ? request(path) : request(path).header("Idempotency-Key", key);
        return http.send(request.POST(HttpRequest.BodyPublishers.ofString(body)).build(), HttpResponse.BodyHandlers.ofString());
    }

    /** A new {@code Idempotency-Key}. */
    String newKey() {
        return keyPrefix + keys.incrementAndGet();
    }

    private HttpRequest.Builder request(String path) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(server + path)).timeout(TIMEOUT).header("Content-Type", "application/json");
        String bearer = token.get();
        return bearer == null ? request : request.header("Authorization", "Bearer " + bearer);
    }
}
