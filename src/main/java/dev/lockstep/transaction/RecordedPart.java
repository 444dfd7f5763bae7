package dev.lockstep.transaction;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.hold.HeldMessage;
import dev.lockstep.message.NewMessage;
import dev.lockstep.message.PartitionName;
import dev.lockstep.step.Ack;
import dev.lockstep.step.KeyOperation.Write;
import dev.lockstep.step.Timer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.UUID;
import java.util.stream.LongStream;

/**
 * A part of a recorded step, without payloads and values. What does not apply to its type is null.
 *
 * @param type {@code ack}, {@code push}, {@code kv}, {@code timer} or {@code position}
 * @param operation the status of an ack, or the operation on a key or a timer
 * @param partitionId null if the partition does not exist, as may be the names of its queue and itself
 * @param offset where a position is
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record RecordedPart(String type, String operation, String queue, String partition, String partitionId, String transactionId,
                           String consumerGroup, Long offset, String timerKey, String ns, String key) {
    private static final TypeReference<List<RecordedPart>> PARTS = new TypeReference<>() { };
    /** During an update of the cluster, nodes may write other fields. */
    private static final ObjectMapper JSON = new ObjectMapper().disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);

    /** The parts of a step. @param transactionIds one for each message; null for one that never got any */
    static List<RecordedPart> of(StepCall call, List<String> transactionIds, List<Write> keys) {
        List<RecordedPart> parts = new ArrayList<>();
        List<Ack> acks = call.held().isEmpty() ? call.acks() : call.held().stream().map(HeldMessage::ack).toList();
        acks.forEach(ack -> parts.add(new RecordedPart("ack", ack.status().name().toLowerCase(Locale.ROOT), null, null,
            Long.toString(ack.partitionId()), ack.transactionId(), ack.consumerGroup(), null, null, null, null)));
        for (int i = 0; i < call.messages().size(); i++) {
            NewMessage message = call.messages().get(i);
            parts.add(new RecordedPart("push", null, message.queue(), message.partition(), null, transactionIds.get(i), null, null, null,
                null, null));
        }
        keys.forEach(write -> parts.add(new RecordedPart("kv", write.type().wireName(), null, null, null, null, null, null, null,
            write.namespace(), write.key())));
        call.step().timers().forEach(timer -> parts.add(new RecordedPart("timer", timer.type().name().toLowerCase(Locale.ROOT),
            timer.queue(), timer instanceof Timer.Schedule schedule ? schedule.partition() : null, null, timer.transactionId(), null, null, timer.timerKey(),
            null, null)));
        call.step().positions().forEach(position -> parts.add(new RecordedPart("position", null, position.queue(), position.partition(),
            null, null, position.consumerGroup(), position.offset(), null, null, null)));
        return parts;
    }

    static String write(List<RecordedPart> parts) {
        try {
            return JSON.writeValueAsString(parts);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    static List<RecordedPart> read(String parts) {
        try {
            return JSON.readValue(parts, PARTS);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException(e);
        }
    }

    /** The links of the messages that the parts name. An ack knows the id of the partition, and the others its name. */
    static LongStream links(List<RecordedPart> parts) {
        return parts.stream().filter(part -> part.transactionId != null && (part.partitionId != null || part.partition != null))
            .mapToLong(part -> part.partitionId != null ? link(part.partitionId, part.transactionId)
                : link(part.queue, part.partition, part.transactionId)).distinct();
    }

    /** Returns a hash of the names. */
    static long link(String... names) {
        return UUID.nameUUIDFromBytes(String.join("\0", names).getBytes(StandardCharsets.UTF_8)).getLeastSignificantBits();
    }

    /** The same part with both the names and the id of its partition, if that exists. */
    RecordedPart located(Map<String, PartitionName> names, Map<PartitionName, String> ids) {
        PartitionName name = partitionId == null ? new PartitionName(queue, partition) : names.get(partitionId);
        return name == null ? this : new RecordedPart(type, operation, name.queue(), name.partition(),
            partitionId == null ? ids.get(name) : partitionId, transactionId, consumerGroup, offset, timerKey, ns, key);
    }
}
