package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.internal.PoppedAcks;
import dev.lockstep.step.Ack;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.KeyResult;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepBody;
import dev.lockstep.step.StepRefusedException.FailedPrecondition;
import dev.lockstep.step.StepResult;
import dev.lockstep.worker.spi.Message;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/** Steps, their results and messages in the JSON of the HTTP API. */
final class StepJson {
    private static final Pattern MICROS = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d\\.\\d{6}Z");

    private StepJson() {
    }

    /** @throws IllegalArgumentException if HTTP cannot express the step */
    static ObjectNode body(Step step) {
        if (step.tenant() != null || step.producer() != null) {
            throw new IllegalArgumentException("the token decides the tenant and the producer of a step, not the step");
        }
        return StepBody.of(step);
    }

    /** The result of a committed step. */
    static StepResult result(Step step, JsonNode response) {
        Iterator<JsonNode> results = response.path("results").elements();
        List<StepResult.Acked> acks = new ArrayList<>();
        List<StepResult.Pushed> pushes = new ArrayList<>();
        for (Step.Operation operation : step.operations()) {
            JsonNode result = results.next();
            if (operation instanceof Ack) {
                acks.add(new StepResult.Acked(text(result, "transactionId"), result.path("dlq").asBoolean()));
            } else {
                pushes.add(new StepResult.Pushed(text(result, "queueName"), text(result, "transactionId"), uuid(result, "messageId"),
                    result.path("duplicate").asBoolean()));
            }
        }
        List<KeyResult> keys = step.keys().stream().map(key -> key(key, results.next())).toList();
        List<StepResult.TimerSet> timers = step.timers().stream().map(timer -> timerSet(results.next())).toList();
        return new StepResult(acks, pushes, keys, timers);
    }

    private static StepResult.TimerSet timerSet(JsonNode result) {
        return new StepResult.TimerSet(text(result, "queue"), text(result, "timerKey"),
            StepResult.TimerStatus.valueOf(text(result, "status").toUpperCase(Locale.ROOT)), text(result, "txn"), uuid(result, "messageId"),
            instant(result, "deliverAt"));
    }

    static KeyResult key(KeyOperation operation, JsonNode result) {
        return switch (operation.type()) {
            case GET -> result.path("found").asBoolean() ? new KeyResult.Read(List.of(entry(result)), List.of(), false)
                : new KeyResult.Read(List.of(), List.of(text(result, "key")), false);
            case GET_MANY, GET_PREFIX -> new KeyResult.Read(stream(result.path("rows")).map(StepJson::entry).toList(),
                stream(result.path("missing")).map(JsonNode::textValue).toList(), result.path("truncated").asBoolean());
            case PUT, PUT_IF_ABSENT, DELETE, INCREMENT, CHECK -> written(text(result, "key"), result, "reason");
        };
    }

    private static KeyResult.Written written(String key, JsonNode result, String reason) {
        String why = text(result, reason);
        long version = result.path("version").asLong();
        return new KeyResult.Written(key, why == null ? null : KeyResult.Reason.valueOf(why.toUpperCase(Locale.ROOT)),
            version == 0 ? null : ResponseJson.value(result.get("value")), version);
    }

    private static KeyResult.Entry entry(JsonNode row) {
        return new KeyResult.Entry(text(row, "key"), row.has("value") ? ResponseJson.value(row.get("value")) : null,
            row.path("version").asLong(), instant(row, "expiresAt"), instant(row, "updatedAt"));
    }

    /** The precondition that made the server refuse a step; null if that was not the reason. */
    static FailedPrecondition precondition(Step step, JsonNode response) {
        if (!response.has("failedIndex")) {
            return null;
        }
        int index = response.get("failedIndex").asInt() - step.operations().size();
        return new FailedPrecondition(index, written(((KeyOperation.SingleKey) step.keys().get(index)).key(), response, "kvReason"));
    }

    /** A message of a pop. */
    static Message message(JsonNode message) {
        return new Message(uuid(message, "id"), text(message, "transactionId"), uuid(message, "traceId"), text(message, "queue"),
            text(message, "partition"), Long.parseLong(text(message, "partitionId")), message.path("offset").asLong(),
            ResponseJson.value(message.get("data")).text(), text(message, "producerSub"), instant(message, "createdAt"),
            text(message, "traceparent"), ResponseJson.headers(message));
    }

    static ReceivedMessage received(JsonNode popped) {
        Message message = message(popped);
        return new ReceivedMessage(message, popped.path("deliveryAttempt").asInt(),
            Ack.of(message.transactionId(), message.partitionId(), text(popped, "consumerGroup"), text(popped, "leaseId")));
    }

    /** The messages of a pop that may have several. */
    static List<ReceivedMessage> receivedAll(JsonNode messages) {
        return PoppedAcks.pair(stream(messages).map(StepJson::received).toList(), ReceivedMessage::ack,
            (one, ack) -> ack.offset(one.message().offset()), (one, ack) -> new ReceivedMessage(one.message(), one.attempt(), ack));
    }

    static Stream<JsonNode> stream(JsonNode array) {
        return StreamSupport.stream(array.spliterator(), false);
    }

    private static String text(JsonNode node, String field) {
        return node.path(field).textValue();
    }

    private static UUID uuid(JsonNode node, String field) {
        String text = text(node, field);
        return text == null ? null : UUID.fromString(text);
    }

    static Instant instant(JsonNode node, String field) {
        String text = text(node, field);
        if (text == null) {
            return null;
        }
        // each message has such a timestamp, and the general parser would double the time that it takes to read a message
        return !MICROS.matcher(text).matches() ? OffsetDateTime.parse(text).toInstant()
            : LocalDateTime.of(number(text, 0, 4), number(text, 5, 7), number(text, 8, 10), number(text, 11, 13), number(text, 14, 16),
                number(text, 17, 19), 1000 * number(text, 20, 26)).toInstant(ZoneOffset.UTC);
    }

    private static int number(String text, int start, int end) {
        return Integer.parseInt(text, start, end, 10);
    }
}
