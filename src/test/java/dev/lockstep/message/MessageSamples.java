package dev.lockstep.message;

import dev.lockstep.message.PushState.LockedPartition;
import dev.lockstep.message.PushState.Original;
import dev.lockstep.message.PushState.StoredKey;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.step.Json;
import dev.lockstep.step.Push;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;

/** Test data for this package. */
public final class MessageSamples {
    /** The database's clock, in microseconds since 1970; not the first of its millisecond. */
    static final long NOW = 1_800_000_000_000_123L;

    private MessageSamples() {
    }

    public static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** JSON written with single quotes for double ones. */
    public static byte[] quoted(String text) {
        return utf8(text.replace('\'', '"'));
    }

    public static JsonValue json(String text) {
        return JsonBody.parse(quoted(text), 1, ErrorCode.BAD_BODY);
    }

    /** A message of queue {@code q}. */
    public static NewMessage message(String partition, String transactionId) {
        return message("q", partition, transactionId, "1");
    }

    static NewMessage message(String queue, String partition, String transactionId, String payload) {
        return NewMessage.of(new Push(queue, partition, transactionId, null, Json.checked(payload)), null, null);
    }

    /** Builds the state that a push is decided on. */
    public static final class State {
        private final Map<PartitionName, LockedPartition> partitions = new HashMap<>();
        private final Map<StoredKey, Original> stored = new HashMap<>();

        public State partition(String queue, String partition, long id, long nextOffset) {
            partitions.put(new PartitionName(queue, partition), new LockedPartition(id, 1, nextOffset, NOW, false, false, false, null, 0, true, 3600));
            return this;
        }

        public State stored(long partitionId, String transactionId, UUID messageId, long offset) {
            stored.put(new StoredKey(partitionId, transactionId), new Original(messageId, offset));
            return this;
        }

        public PushState build() {
            return new PushState(partitions, stored);
        }
    }
}
