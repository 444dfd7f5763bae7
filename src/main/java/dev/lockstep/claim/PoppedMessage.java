package dev.lockstep.claim;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonRawValue;
import com.fasterxml.jackson.databind.annotation.JsonSerialize;
import dev.lockstep.cursor.LeaseId;
import dev.lockstep.platform.json.RawText;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.trace.TraceContext;
import java.time.Instant;
import java.util.UUID;

/**
 * A delivered message (contract section B.3).
 *
 * @param data the payload, JSON text
 * @param leaseId empty when delivery settled it
 * @param traceparent of the request that pushed it, absent when that had none, as tracestate is
 * @param headers JSON text; absent without any
 * @param failures how many earlier deliveries count toward the retryLimit
 * @param previous the offset of the message that has to be settled before it, or -1
 * @param ttlMillis how long it may wait in a consumer before it expires; 0 for no limit
 */
public record PoppedMessage(UUID id, String transactionId, UUID traceId,
                            @JsonRawValue @JsonSerialize(using = RawText.class) String data, String producerSub,
                            @JsonSerialize(using = WireTime.Micros.class) Instant createdAt,
                            String partitionId, String partition, String queue, String leaseId,
                            String consumerGroup, int deliveryAttempt, long offset,
                            @JsonInclude(JsonInclude.Include.NON_NULL) String traceparent,
                            @JsonInclude(JsonInclude.Include.NON_NULL) String tracestate,
                            @JsonInclude(JsonInclude.Include.NON_NULL) @JsonRawValue String headers,
                            @JsonIgnore long previous, @JsonIgnore int failures, @JsonIgnore long ttlMillis) {
    /** Absent at the first delivery. */
    @JsonProperty
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public Integer failedAttempts() {
        return deliveryAttempt > 1 || failures > 0 ? failures : null;
    }

    /** What the function {@code ack} takes; absent when delivery settled the message. */
    @JsonProperty
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public String receipt() {
        return leaseId.isEmpty() ? null : LeaseId.receipt(leaseId, Long.parseLong(partitionId), previous, offset, consumerGroup);
    }

    /** The trace context of the push; null if it had none. */
    TraceContext origin() {
        return traceparent == null ? null : new TraceContext(traceparent, tracestate);
    }
}
