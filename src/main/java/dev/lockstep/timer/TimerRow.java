package dev.lockstep.timer;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import dev.lockstep.platform.json.WireTime;
import java.time.Instant;
import java.util.UUID;

/**
 * A pending timer in responses, without its payload (contract section D.1).
 *
 * @param payloadZstd always false, because payloads are stored decompressed
 * @param claimed always false, because a timer fires and is removed in one transaction
 * @param after JSON text; null unless it waits for a bundle
 */
public record TimerRow(String queue, String timerKey, String partition, String deliverAt, String txn, UUID messageId,
                       boolean payloadZstd, boolean encrypted, String producerSub, int attempts, String lastError, boolean claimed,
                       String createdAt, String updatedAt, @JsonInclude(JsonInclude.Include.NON_NULL) @JsonRawValue String after) {
    /** The columns of a row. */
    public TimerRow(String queue, String timerKey, String partition, Instant deliverAt, String txn, UUID messageId, boolean encrypted,
                    String producerSub, int attempts, String lastError, Instant createdAt, Instant updatedAt, String waitsFor) {
        this(queue, timerKey, partition, WireTime.micros(deliverAt), txn, messageId, false, encrypted, producerSub, attempts, lastError,
            false, WireTime.micros(createdAt), WireTime.micros(updatedAt), waitsFor == null ? null : AfterParser.ofStored(waitsFor).json());
    }
}
