package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.client.LockstepClient;
import dev.lockstep.jms.LockstepConnectionFactory;
import dev.lockstep.step.Ack;
import dev.lockstep.testing.BackgroundJobs;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http.Response;
import dev.lockstep.testing.ServerProcess;
import jakarta.jms.JMSContext;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionFactory;

/** A node whose queue {@code orders} has many finished partitions, and all that can be asked of it. */
record OldNode(ServerProcess server) {
    static final ConditionFactory SOON = Awaitility.await().atMost(Duration.ofMinutes(2)).pollInterval(Duration.ofMillis(25));
    static final List<String> GROUPS = List.of(Ack.QUEUE_MODE, "billing", "mail");
    static final String ORDERS = "/api/v1/resources/queues/orders";

    private static final Pattern ROUTE = Pattern.compile("^  (/\\S+):\\n(?:    .*\\n)*?    get:", Pattern.MULTILINE);
    private static final String SINCE_EVER = "/api/v1/messages?queue=orders&from=2000-01-01T00:00:00Z";
    /** What the routes need to do their work. */
    private static final List<String> WITH_PARAMETERS = List.of(SINCE_EVER, SINCE_EVER + "&status=pending",
        SINCE_EVER + "&status=processing", SINCE_EVER + "&status=completed", SINCE_EVER + "&status=dead_letter",
        "/api/v1/messages/search?queue=orders&text=step", "/api/v1/search?q=order-7", ORDERS + "/depth?group=billing",
        ORDERS + "/unsettled?state=waiting&group=billing");

    Broker broker() {
        return new Broker(server.http());
    }

    BackgroundJobs jobs() {
        return new BackgroundJobs(server.http());
    }

    /** Returns an address for each reading route of the API document, except pops. */
    List<String> routes() throws IOException {
        List<String> documented = ROUTE.matcher(Files.readString(Path.of("src/main/resources/META-INF/openapi.yaml"))).results()
            .map(route -> route.group(1)).filter(route -> !route.startsWith("/api/v1/pop"))
            .map(route -> route.replace("{queue}", "orders").replace("{group}", "billing").replace("{transactionId}", "order-1%2F0")
                .replaceAll("\\{\\w+}", "1")).toList();
        assertTrue(documented.size() > 60, documented::toString);
        return Stream.concat(documented.stream(), WITH_PARAMETERS.stream()).toList();
    }

    /** A route may miss a parameter or what it names, but it must not fail. */
    void visit(String route) {
        Response response = server.http().get(route);
        assertTrue(response.status() <= (WITH_PARAMETERS.contains(route) ? 200 : 404), route + ": " + response.text());
    }

    /** Returns the jobs whose runs come to an end. */
    List<String> periodicJobs() {
        return Stream.of(server.http().get(BackgroundJobs.PATH).text().split(","))
            .filter(job -> !Set.of("notification-listener", "waiting-pops", "workers").contains(job)).toList();
    }

    JsonNode get(String path) {
        return ok(server.http().get(path));
    }

    JsonNode post(String path, Object body) {
        return ok(server.http().post(path, body));
    }

    void bound(String queue, int maxBacklog) {
        post("/api/v1/configure", Map.of("queue", queue, "options", Map.of("maxBacklog", maxBacklog)));
    }

    /** Settles the next message of a partition for all groups. */
    void settle(String queue, String partition) {
        for (String group : List.of("", "billing", "mail")) {
            JsonNode message = ok(broker().pop(queue + "/partition/" + partition, "batch=1&consumerGroup=" + group)).at("/messages/0");
            assertTrue(ok(broker().ack(message, "completed")).at("/0/success").asBoolean());
        }
    }

    /** Sends a call that changes all partitions, and waits for it for minutes. */
    void change(String method, String path, String body) {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://localhost:" + server.httpPort() + path))
            .version(HttpClient.Version.HTTP_1_1).timeout(Duration.ofMinutes(10))
            .method(method, HttpRequest.BodyPublishers.ofString(body)).build();
        HttpResponse<String> response = HttpClient.newHttpClient().sendAsync(request, HttpResponse.BodyHandlers.ofString()).join();
        assertEquals(200, response.statusCode(), response::body);
    }

    JMSContext messaging() {
        return new LockstepConnectionFactory(new LockstepClient(URI.create("http://localhost:" + server.httpPort()))).createContext();
    }

    static JsonNode ok(Response response) {
        assertEquals(200, response.status(), response::text);
        return response.json();
    }
}
