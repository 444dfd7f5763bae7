package dev.lockstep.kv;

import dev.lockstep.step.Json;
import dev.lockstep.step.KeyResult;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The state on which key operations are decided, from one snapshot. The keys that the call writes are locked until the commit.
 *
 * @param now the instant of the call
 * @param rows the rows of the keys that operations on a single key name, expired rows included
 * @param read the live rows of each read of several keys, by the index of the read, in byte order. Without the keys that the call writes;
 *     for a getPrefix one more than its limit.
 * @param versions the version that each written key gets if it is stored
 */
public record KvState(Instant now, Map<KvKey, Row> rows, Map<Integer, List<Row>> read, Map<KvKey, Long> versions) {
    /** The state of a call that stores nothing. */
    KvState(Instant now, Map<KvKey, Row> rows, Map<Integer, List<Row>> read) {
        this(now, rows, read, Map.of());
    }

    /**
     * A stored row, expired or not.
     *
     * @param value compact JSON text; null if it was not loaded, because only keys were asked for or the read limit was reached
     * @param expiresAt null for never
     */
    record Row(KvKey key, String value, long version, Instant expiresAt, Instant createdAt, Instant updatedAt) {
        boolean isLiveAt(Instant now) {
            return expiresAt == null || expiresAt.isAfter(now);
        }

        /** The size of the value as the read limit counts it. */
        int valueBytes() {
            return value.getBytes(StandardCharsets.UTF_8).length;
        }

        KeyResult.Entry entry(boolean keyOnly) {
            return new KeyResult.Entry(key.key(), keyOnly ? null : Json.checked(value), version, expiresAt, updatedAt);
        }
    }

    Optional<Row> row(KvKey key) {
        return Optional.ofNullable(rows.get(key));
    }

    Optional<Row> live(KvKey key) {
        return row(key).filter(row -> row.isLiveAt(now));
    }
}
