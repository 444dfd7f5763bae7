package dev.lockstep.intake;

import dev.lockstep.append.Origin;
import dev.lockstep.message.MessageAttributes;
import dev.lockstep.message.MessageIds;
import dev.lockstep.message.NewMessage;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonText;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.trace.TraceContext;
import dev.lockstep.platform.wake.PartitionsReady;
import dev.lockstep.push.PushItemParser;
import dev.lockstep.step.Ack;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a call of {@code push} or {@code ack}, or a step on a detour, has left in the intake. A row with neither a push
 * nor an ack says that its transaction has set timers.
 *
 * @param at the instant of the call
 * @param queue null if it has been deleted since
 */
@NullMarked
public record IntakeRow(long id, long queueId, Instant at, @Nullable String queue, @Nullable Pushed pushed, @Nullable Acked acked) {
    /** A row may be older than the limit of new pushes, and its sender has committed. */
    private static final PushItemParser PARSER = new PushItemParser(ErrorCode.BAD_REQUEST, Ack.MAX_DELAY);

    /**
     * A push.
     *
     * @param options a JSON object
     * @param readAt when the node has read it
     * @param ofDetour null for a push in SQL
     */
    public record Pushed(String partition, @Nullable String transactionId, String payload, @Nullable String options,
                         @Nullable String producer, Instant readAt, @Nullable MessageAttributes ofDetour) {
        /** Reads it as an item of a push over HTTP, and throws what that would be refused with. */
        NewMessage message(String queue, long id, Instant at) {
            if (ofDetour != null) {
                return new NewMessage(null, queue, partition, transactionId, ofDetour, payload, NewMessage.Encryption.AS_QUEUE);
            }
            String fields = "{\"queue\":" + JsonText.quoted(queue) + ",\"partition\":" + JsonText.quoted(partition)
                + (transactionId == null ? "" : ",\"transactionId\":" + JsonText.quoted(transactionId)) + ",\"payload\":" + payload
                + (options == null || options.equals("{}") ? "}" : "," + options.substring(1));
            JsonValue item = JsonBody.parse(fields.getBytes(StandardCharsets.UTF_8), 1, ErrorCode.BAD_REQUEST);
            JsonValue parent = item.fieldOrNull("traceparent");
            TraceContext trace = parent == null ? null : TraceContext.of(parent.string(), "").orElse(null);
            NewMessage message = NewMessage.of(PARSER.parse(item, "a push in SQL"), producer, trace);
            MessageAttributes attributes = message.attributes().afterWait(at, readAt);
            UUID messageId = attributes.delayMillis() == null ? null : MessageIds.dueAt(Objects.requireNonNull(attributes.dueAt()), id);
            return new NewMessage(messageId, queue, message.partition(), message.transactionId(), attributes, message.payload(),
                message.encryption());
        }
    }

    /** An ack of some messages. It has had its effect, and pops may be waiting for that. */
    public record Acked(long partitionId, String group, int messages) {
    }

    /** Rows of one destination keep their order. The acks of a queue have the empty name, which no partition has. */
    record Destination(long queueId, String partition) {
    }

    /** Empty for an ack, and if the queue is gone. */
    Optional<NewMessage> message() {
        return queue == null || pushed == null ? Optional.empty() : Optional.of(pushed.message(queue, id, at));
    }

    /** Where an ack has made room. */
    Optional<PartitionsReady> settled() {
        return queue == null || acked == null ? Optional.empty()
            : Optional.of(new PartitionsReady(Caller.DEFAULT_TENANT, queue, queueId, acked.group(), List.of(acked.partitionId())));
    }

    boolean tellsOfTimers() {
        return pushed == null && acked == null;
    }

    Origin origin() {
        return pushed != null && pushed.ofDetour() != null ? Origin.DETOUR : Origin.SQL;
    }

    Destination destination() {
        return new Destination(queueId, pushed == null ? "" : pushed.partition());
    }
}
