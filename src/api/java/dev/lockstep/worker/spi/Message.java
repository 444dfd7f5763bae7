package dev.lockstep.worker.spi;

import dev.lockstep.step.Json;
import java.lang.reflect.Type;
import java.time.Instant;
import java.util.Map;
import java.util.UUID;

/**
 * A message for a handler.
 *
 * @param id unique in all queues
 * @param transactionId the deduplication key inside the partition
 * @param traceId null if it was pushed without one
 * @param partitionId the partition's id in the HTTP API
 * @param offset the position in the partition; offsets are assigned without gaps
 * @param payload JSON text, as it was pushed
 * @param producer the subject of the token that it was pushed with, or null
 * @param createdAt by the database's clock
 * @param traceparent the W3C trace context that it was pushed with, or null
 * @param headers empty if it was pushed without any
 */
public record Message(UUID id, String transactionId, UUID traceId, String queue, String partition, long partitionId, long offset,
                      String payload, String producer, Instant createdAt, String traceparent, Map<String, String> headers) {
    public Message {
        headers = headers == null ? Map.of() : Map.copyOf(headers);
    }

    /** A message without headers. */
    public Message(UUID id, String transactionId, UUID traceId, String queue, String partition, long partitionId, long offset,
                   String payload, String producer, Instant createdAt, String traceparent) {
        this(id, transactionId, traceId, queue, partition, partitionId, offset, payload, producer, createdAt, traceparent, null);
    }

    /**
     * The payload as an object that Jackson reads from it.
     *
     * @throws UnreadablePayloadException if Jackson cannot read it as this type; it is {@link DeadLettered}
     */
    @SuppressWarnings("unchecked")
    public <T> T as(Class<T> type) {
        return (T) read(type);
    }

    Object read(Type type) {
        try {
            return Json.ofPayload(Json.checked(payload)).as(type);
        } catch (IllegalArgumentException e) {
            throw new UnreadablePayloadException(e);
        }
    }
}
