package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.step.Json;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A page of the messages of a queue that wait for the end of their delay, the soonest first.
 *
 * @param next where the next page begins; null if this is the last
 */
@NullMarked
public record DelayedMessages(List<Entry> messages, @Nullable String next) {
    /**
     * A delayed message.
     *
     * @param id as its push returned it
     * @param payload JSON's null if the token may not read payloads
     */
    public record Entry(UUID id, String partition, String transactionId, Instant dueAt, int priority, Map<String, String> headers,
        Json payload) {
    }

    static DelayedMessages of(JsonNode page) {
        return new DelayedMessages(StepJson.stream(page.required("messages")).map(row -> new Entry(UUID.fromString(row.path("id").asText()),
            row.path("partition").asText(), row.path("transactionId").asText(), Instant.parse(row.path("dueAt").asText()),
            row.path("priority").asInt(), ResponseJson.headers(row),
            Json.ofPayload(ResponseJson.value(row.get("data"))))).toList(),
            page.path("next").textValue());
    }
}
