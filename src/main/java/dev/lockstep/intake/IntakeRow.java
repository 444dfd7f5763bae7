package dev.lockstep.intake;

import dev.lockstep.message.MessageAttributes;
import dev.lockstep.message.NewMessage;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonText;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.trace.TraceContext;
import dev.lockstep.push.PushItemParser;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a call of {@code push} or {@code ack} has left in the intake.
 *
 * @param queue null if it has been deleted since
 * @param deduplicates whether the queue has a dedup window
 */
@NullMarked
public record IntakeRow(long id, long queueId, @Nullable String queue, boolean deduplicates, @Nullable Pushed pushed,
                        @Nullable Acked acked) {
    private static final PushItemParser PARSER = new PushItemParser(ErrorCode.BAD_REQUEST);

    /**
     * A push.
     *
     * @param options a JSON object
     * @param ageMillis how long ago it was called
     */
    public record Pushed(String partition, @Nullable String transactionId, String payload, @Nullable String options,
                         @Nullable String producer, Instant at, long ageMillis) {
        /** Reads it as an item of a push over HTTP, and throws what that would be refused with. */
        NewMessage message(String queue) {
            String fields = "{\"queue\":" + JsonText.quoted(queue) + ",\"partition\":" + JsonText.quoted(partition)
                + (transactionId == null ? "" : ",\"transactionId\":" + JsonText.quoted(transactionId)) + ",\"payload\":" + payload
                + (options == null || options.equals("{}") ? "}" : "," + options.substring(1));
            JsonValue item = JsonBody.parse(fields.getBytes(StandardCharsets.UTF_8), 2, ErrorCode.BAD_REQUEST);
            JsonValue parent = item.fieldOrNull("traceparent");
            TraceContext trace = parent == null ? null : TraceContext.of(parent.string(), "").orElse(null);
            NewMessage message = NewMessage.of(PARSER.parse(item, "a push in SQL"), producer, trace);
            MessageAttributes attributes = message.attributes().afterWait(at, ageMillis);
            return new NewMessage(null, queue, message.partition(), message.transactionId(), attributes, message.payload(),
                message.encryption());
        }
    }

    /** An ack. It has had its effect, and pops may be waiting for that. */
    public record Acked(long partitionId, String group) {
    }

    /** Rows of one lane keep their order. The acks of a queue have the empty name, which no partition has. */
    record Lane(long queueId, String partition) {
    }

    Lane lane() {
        return new Lane(queueId, pushed == null ? "" : pushed.partition());
    }
}
