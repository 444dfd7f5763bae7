package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Json;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A dead letter.
 *
 * @param id of the dead letter, not of its message
 * @param partition null if it does not exist any more
 * @param group the group in which the message failed; {@link Ack#QUEUE_MODE} for consumers without a group
 * @param payload JSON's null if the token may not read payloads
 */
@NullMarked
public record FailedMessage(UUID id, String queue, @Nullable String partition, String group, String transactionId, Json payload,
                            Map<String, String> headers, String error, long retries, Instant failedAt) {
    static FailedMessage of(JsonNode row) {
        return new FailedMessage(UUID.fromString(row.path("id").asText()), row.path("queue").asText(), row.path("partition").textValue(),
            row.path("consumerGroup").asText(), row.path("transactionId").asText(),
            Json.ofPayload(ResponseJson.value(row.get("data"))),
            ResponseJson.headers(row), row.path("errorMessage").asText(""), row.path("retryCount").asLong(),
            StepJson.instant(row, "failedAt"));
    }
}
