package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.TestDatabase;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;

/** What operators and networks do to a running system, by chance. */
final class Disturbances {
    private final Http http;
    private final TestDatabase database;
    private final Random random;
    private final List<String> queues;

    Disturbances(Http http, TestDatabase database, Random random, List<String> queues) {
        this.http = http;
        this.database = database;
        this.random = random;
        this.queues = queues;
    }

    /** Begins a disturbance, and returns what ends it. */
    Runnable begin() {
        String queue = queues.get(random.nextInt(queues.size()));
        return switch (random.nextInt(6)) {
            case 0 -> {
                String id = succeed(() -> http.post("/api/v1/pauses", Map.of("queue", queue))).get("id").asText();
                yield () -> ScriptedMessages.await().until(() -> http.delete("/api/v1/pauses/" + id).status() < 500);
            }
            case 1 -> {
                succeed(() -> http.post("/api/v1/system/kv-timers", Map.of("kv", false)));
                yield () -> succeed(() -> http.post("/api/v1/system/kv-timers", Map.of("kv", true)));
            }
            case 2 -> option(queue, "maxLeased", 1 + random.nextInt(3));
            case 3 -> option(queue, "rateLimit", 20 + random.nextInt(100));
            case 4 -> option(queue, "maxDeliveries", 100);
            default -> this::dropConnections;
        };
    }

    private Runnable option(String queue, String name, int value) {
        configure(queue, Map.of(name, value));
        return () -> configure(queue, Map.of(name, 0));
    }

    private void dropConnections() {
        database.execute("""
            select pg_terminate_backend(pid) from pg_stat_activity
            where datname = current_database() and application_name like 'lockstep%' and xact_start is not null""");
    }

    void configure(String queue, Map<String, Object> options) {
        succeed(() -> http.post("/api/v1/configure", Map.of("queue", queue, "options", options)));
    }

    /** Repeats a call while it meets dropped connections. */
    static JsonNode succeed(Callable<Http.Response> call) {
        Http.Response response = ScriptedMessages.await().pollDelay(Duration.ZERO).until(call, answer -> answer.status() != 503);
        assertTrue(response.status() < 300, response.text());
        return response.status() == 204 ? MissingNode.getInstance() : response.json();
    }
}
