package dev.lockstep.history;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.databind.util.RawValue;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.rest.Page;
import dev.lockstep.push.PushItemParser;
import jakarta.validation.constraints.AssertTrue;
import jakarta.validation.constraints.NotEmpty;
import jakarta.validation.constraints.NotNull;
import jakarta.validation.constraints.Size;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Traces as requests and responses have them. */
@NullMarked
public final class TraceBodies {
    static final int MAX_NAMES = 100;

    /** UTF-8 bytes of a name: it must fit an index entry, as the names of queues do. */
    static final int MAX_NAME_BYTES = Names.BUDGET_BYTES;

    private TraceBodies() {
    }

    /**
     * A new trace, without its {@code data} and its {@code messageId}, which may be any JSON value.
     *
     * @param partitionId null for a trace without a partition
     */
    record TraceRequest(@NotEmpty(message = "transactionId is required") String transactionId, @Nullable String partitionId,
                        @Nullable String consumerGroup,
                        @NotNull(message = "traceNames must be an array of strings")
                        @Size(max = MAX_NAMES, message = "a trace has at most " + MAX_NAMES + " names")
                        List<@NotEmpty(message = "the names of a trace must not be empty") String> traceNames,
                        String eventType, @Nullable String worker) {
        TraceRequest {
            traceNames = traceNames == null ? List.of() : traceNames.stream().distinct().toList();
            eventType = eventType == null || eventType.isEmpty() ? "event" : eventType;
            consumerGroup = "".equals(consumerGroup) ? null : consumerGroup;
            worker = "".equals(worker) ? null : worker;
        }

        @AssertTrue(message = "transactionId has more than " + PushItemParser.MAX_TRANSACTION_ID_BYTES + " bytes, or a name more than "
            + MAX_NAME_BYTES)
        boolean isStorable() {
            return bytes(transactionId) <= PushItemParser.MAX_TRANSACTION_ID_BYTES
                && traceNames.stream().allMatch(name -> bytes(name) <= MAX_NAME_BYTES);
        }

        private static int bytes(String text) {
            return text == null ? 0 : text.getBytes(StandardCharsets.UTF_8).length;
        }
    }

    /**
     * A page of traces, the newest first.
     *
     * @param traces as {@link #view} makes them
     * @param total of all pages
     */
    public record TraceList(List<Map<String, @Nullable Object>> traces, long total, Page pagination) {
        /** {@code traces} under their other name. */
        @JsonProperty
        public List<Map<String, @Nullable Object>> events() {
            return traces;
        }
    }

    /** @param total of all pages */
    public record TraceNames(@JsonProperty("trace_names") List<TraceName> names, long total, Page pagination) {
    }

    /**
     * A name that traces have.
     *
     * @param traceCount traces with the name, of {@code messageCount} messages
     * @param lastSeen when the newest of them was recorded
     */
    public record TraceName(@JsonProperty("trace_name") String name, @JsonProperty("trace_count") long traceCount,
                            @JsonProperty("message_count") long messageCount, @JsonProperty("last_seen") String lastSeen) {
    }

    /** A trace with every field under both of the names that clients read. Queue and partition are null when the partition is gone. */
    static Map<String, @Nullable Object> view(Trace trace, @Nullable String queue, @Nullable String partition) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        put(fields, "traceId", "trace_id", trace.id());
        put(fields, "partitionId", "partition_id", trace.partitionId() == null ? null : trace.partitionId().toString());
        put(fields, "messageId", "message_id", trace.messageId());
        put(fields, "transactionId", "transaction_id", trace.transactionId());
        put(fields, "consumerGroup", "consumer_group", trace.consumerGroup());
        put(fields, "eventType", "event_type", trace.eventType());
        put(fields, "worker", "worker_id", trace.worker());
        put(fields, "names", "trace_names", trace.names());
        put(fields, "createdAt", "created_at", WireTime.micros(trace.createdAt()));
        put(fields, "queueName", "queue_name", queue);
        put(fields, "partitionName", "partition_name", partition);
        fields.put("data", new RawValue(trace.data()));
        return fields;
    }

    private static void put(Map<String, @Nullable Object> fields, String name, String otherName, @Nullable Object value) {
        fields.put(name, value);
        fields.put(otherName, value);
    }
}
