package dev.lockstep.testing;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublisher;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * An HTTP client for tests. A body may be text or bytes, which are sent as they are, a stream, which is sent in chunks without a length,
 * or anything that Jackson can write. Paths are sent as they are, so encode them if necessary. A header is sent once for
 * each line of its value.
 */
public final class Http {
    private static final HttpClient SHARED = client();
    private static final Duration LIMIT = Duration.ofSeconds(90);

    private final String base;
    private final HttpClient client;
    private final String token;

    private Http(String base, HttpClient client) {
        this(base, client, null);
    }

    private Http(String base, HttpClient client, String token) {
        this.token = token;
        this.base = base;
        this.client = client;
    }

    private static HttpClient client() {
        return HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(Duration.ofSeconds(10)).build();
    }

    /** The server that Arquillian runs. Also for tests inside that server. */
    public static Http ofTestServer() {
        return new Http("http://localhost:" + System.getenv("LOCKSTEP_PORT") + contextRoot(), SHARED);
    }

    /** Where the routes of that server begin: an empty text, or {@code /lockstep} on Payara Server. */
    public static String contextRoot() {
        return System.getenv().getOrDefault("LOCKSTEP_CONTEXT_ROOT", "");
    }

    /** A server on a port of this machine. */
    public static Http to(int port) {
        return new Http("http://localhost:" + port, SHARED);
    }

    /** The same server, over new connections. */
    public Http overNewConnections() {
        return new Http(base, client(), token);
    }

    /** The same server, with a bearer token in each request. */
    public Http withToken(String bearer) {
        return new Http(base, client, bearer);
    }

    /** Sends a GET. */
    public Response get(String path) {
        return send("GET", path, null, Map.of());
    }

    /** Sends a POST with a body. */
    public Response post(String path, Object body) {
        return send("POST", path, body, Map.of());
    }

    /** Sends a PUT with a body. */
    public Response put(String path, Object body) {
        return send("PUT", path, body, Map.of());
    }

    /** Sends a DELETE without a body. */
    public Response delete(String path) {
        return send("DELETE", path, null, Map.of());
    }

    /** Sends any request; {@code body} may be null. */
    public Response send(String method, String path, Object body, Map<String, String> headers) {
        try {
            return new Response(client.send(request(method, path, body, headers), BodyHandlers.ofString()));
        } catch (IOException e) {
            throw new UncheckedIOException(method + " " + base + path, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    /** Sends a request without waiting for its response, for long polls. */
    public CompletableFuture<Response> sendAsync(String method, String path, Object body) {
        return sendAsync(method, path, body, Map.of());
    }

    /** The same, with headers. */
    public CompletableFuture<Response> sendAsync(String method, String path, Object body, Map<String, String> headers) {
        return client.sendAsync(request(method, path, body, headers), BodyHandlers.ofString()).thenApply(Response::new);
    }

    private HttpRequest request(String method, String path, Object body, Map<String, String> headers) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(base + path))
                .timeout(LIMIT)
                .method(method, publisher(body));
        if (body != null) {
            request.setHeader("Content-Type", "application/json");
        }
        if (token != null) {
            request.setHeader("Authorization", "Bearer " + token);
        }
        headers.forEach((name, value) -> {
            String[] lines = value.split("\n");
            request.setHeader(name, lines[0]);
            Stream.of(lines).skip(1).forEach(line -> request.header(name, line));
        });
        return request.build();
    }

    private static BodyPublisher publisher(Object body) {
        if (body == null) {
            return BodyPublishers.noBody();
        }
        if (body instanceof InputStream stream) {
            return BodyPublishers.ofInputStream(() -> stream);
        }
        return body instanceof byte[] bytes ? BodyPublishers.ofByteArray(bytes)
                : BodyPublishers.ofString(body instanceof String text ? text : Json.write(body));
    }

    /**
     * A response.
     *
     * @param status the status code
     * @param text the body as it was received; empty if there was none
     * @param headers the headers
     */
    public record Response(int status, String text, HttpHeaders headers) {

        private Response(HttpResponse<String> response) {
            this(response.statusCode(), response.body(), response.headers());
        }

        /** The body, which must be JSON. */
        public JsonNode json() {
            return Json.read(text);
        }

        /** The first header with this name, or an empty text. */
        public String header(String name) {
            return headers.firstValue(name).orElse("");
        }
    }
}
