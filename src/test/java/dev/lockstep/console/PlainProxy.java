package dev.lockstep.console;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** A reverse proxy for the test server. Like nginx by default, it replaces the header Host with the server's address. */
final class PlainProxy implements AutoCloseable {
    private static final Set<String> OF_A_CONNECTION = Set.of("host", "connection", "content-length", "transfer-encoding");

    private final HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);

    /** @param locations for each start of a path that is forwarded, what replaces it. Other paths get 404 */
    PlainProxy(Map<String, String> locations) throws IOException {
        locations.forEach((start, replacement) -> server.createContext(start,
            exchange -> forward(exchange, replacement + exchange.getRequestURI().toString().substring(start.length()))));
        server.start();
    }

    /** Its address by a name that is not localhost, so that a browser does not take it for secure. */
    String origin() {
        return "http://" + Browser.OTHER_NAME + ":" + server.getAddress().getPort();
    }

    private void forward(HttpExchange exchange, String path) throws IOException {
        try (exchange) {
            URI target = URI.create("http://127.0.0.1:" + Integer.getInteger("test.http.port") + path);
            HttpRequest.Builder request = HttpRequest.newBuilder(target)
                .method(exchange.getRequestMethod(), HttpRequest.BodyPublishers.ofByteArray(exchange.getRequestBody().readAllBytes()));
            exchange.getRequestHeaders().forEach((name, values) -> {
                if (isPassedOn(name)) {
                    values.forEach(value -> request.header(name, value));
                }
            });
            HttpResponse<byte[]> response = client.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray()).join();
            response.headers().map().forEach((name, values) -> {
                if (isPassedOn(name)) {
                    exchange.getResponseHeaders().put(name, values);
                }
            });
            exchange.sendResponseHeaders(response.statusCode(), response.body().length == 0 ? -1 : response.body().length);
            exchange.getResponseBody().write(response.body());
        }
    }

    private static boolean isPassedOn(String header) {
        return !OF_A_CONNECTION.contains(header.toLowerCase(Locale.ROOT));
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
