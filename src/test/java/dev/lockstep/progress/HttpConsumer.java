package dev.lockstep.progress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.progress.app.Outcome;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import javax.sql.DataSource;

/** One thread that waits in long polls. They outlast the test's patience, so that a new pop cannot hide a lost wake-up. */
final class HttpConsumer {
    static final Duration LEASE = Duration.ofSeconds(2);

    private final Group group;
    private final Broker broker;
    private final DataSource database;
    private final Deque<JsonNode> received = new ArrayDeque<>();
    private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();

    HttpConsumer(Group group, Broker broker, DataSource database) {
        this.group = group;
        this.broker = broker;
        this.database = database;
    }

    /** Returns an action that stops the consumer, and throws the consumer's failure if it had one. */
    Runnable start() {
        CompletableFuture<Void> running = CompletableFuture.runAsync(this::run, task -> new Thread(task).start());
        return () -> {
            stopped.complete(true);
            running.join();
        };
    }

    private void run() {
        while (!stopped.isDone()) {
            if (received.isEmpty()) {
                poll();
            } else {
                handle(received.remove());
            }
        }
    }

    private void poll() {
        String options = switch (group.kind()) {
            case HTTP_BATCHES -> "batch=4&partitions=4&perPartition=1";
            case HTTP_AUTO_ACK -> "batch=3&autoAck=true";
            default -> "batch=1";
        };
        CompletableFuture<Http.Response> pop = broker.popAsync(group.queue(),
            "%s&%s&wait=true&timeout=50000&leaseSeconds=%d".formatted(group.query(), options, LEASE.toSeconds()));
        CompletableFuture.anyOf(pop, stopped).join();
        if (stopped.isDone()) {
            pop.cancel(true);
        } else {
            received.addAll(Broker.messages(pop.join()));
        }
    }

    private void handle(JsonNode message) {
        Outcome outcome = group.ledger().run(message.get("transactionId").asText());
        if (group.kind() != Group.Kind.HTTP_AUTO_ACK) {
            settle(message, outcome);
        }
    }

    /** Any ack may be rejected, because a purge, a seek or a slow machine may have ended its lease. */
    private void settle(JsonNode message, Outcome outcome) {
        switch (outcome) {
            case COMPLETE -> complete(message);
            case DEAD_LETTER -> ack(message, Map.of("status", "dlq"));
            case FAIL -> ack(message, Map.of("status", "failed", "delayMs", Outcome.DELAY.toMillis()));
            case FAIL_AT_ONCE -> ack(message, Map.of("status", "failed"));
            case SNOOZE -> ack(message, Map.of("status", "retry", "delayMs", Outcome.DELAY.toMillis()));
            case RETURN -> ack(message, Map.of("status", "retry"));
            case RELEASE -> post("pull/release", Map.of("leaseId", message.get("leaseId"), "consumerGroup", group.name(),
                "partitionId", message.get("partitionId"), "offsets", List.of(message.get("offset"))));
            case CRASH -> { }
        }
    }

    private void complete(JsonNode message) {
        if (group.kind() != Group.Kind.HTTP_SQL_ACKS) {
            ack(message, Map.of("status", "completed"));
            return;
        }
        try (Connection connection = database.getConnection();
             PreparedStatement ack = connection.prepareStatement("select lockstep.ack(?)")) {
            ack.setString(1, message.get("receipt").asText());
            ack.execute();
        } catch (SQLException e) {
            assertEquals("LK002", e.getSQLState(), e::toString);
        }
    }

    private void ack(JsonNode message, Map<String, Object> fields) {
        Map<String, Object> ack = new HashMap<>(fields);
        List.of("transactionId", "partitionId", "leaseId", "consumerGroup").forEach(field -> ack.put(field, message.get(field)));
        if (group.kind() != Group.Kind.HTTP_STEPS) {
            post("ack", ack);
            return;
        }
        ack.put("type", "ack");
        post("transaction", Map.of("operations", List.of(ack), "pop",
            Map.of("queue", group.queue(), "consumerGroup", group.name(), "batch", 1, "leaseSeconds", LEASE.toSeconds())))
            .json().at("/pop/messages").forEach(received::add);
    }

    private Http.Response post(String route, Object body) {
        Http.Response response = broker.http().post("/api/v1/" + route, body);
        assertTrue(response.status() < 300, response::text);
        return response;
    }
}
