package dev.lockstep.transaction;

import dev.lockstep.ack.AckParser;
import dev.lockstep.kv.KvLimits;
import dev.lockstep.kv.KvParser;
import dev.lockstep.message.MessageHeaders;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.JsonValue.Kind;
import dev.lockstep.platform.json.KnownNames;
import dev.lockstep.platform.maintenance.Switch;
import dev.lockstep.platform.maintenance.Switches;
import dev.lockstep.push.PushItemParser;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Position;
import dev.lockstep.step.Push;
import dev.lockstep.step.Step;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.step.Timer;
import dev.lockstep.timer.TimerParser;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Reads steps from JSON, and checks those of Java callers by the same rules (contract sections A.1, A.2, A.8). Finds everything that needs no
 * state: first the shape, then timers, keys, positions and operations, in each array the first element that is wrong.
 *
 * <p>Throws {@link Refusal} where the HTTP route answers 400 or 413, and {@link StepRefusedException} where it answers 200 with a reason.
 */
public final class StepParser {
    static final int MAX_POSITIONS = 16_384;
    static final int MAX_METADATA_BYTES = 4096;
    private static final KnownNames FIELDS = KnownNames.of("field of a step", "operations", "requiredLeases", "kv", "timers", "positions",
            "pop")
        .advising("acks and pushes go into operations", "ack", "acks", "push", "pushes", "items")
        .advising("it belongs into each ack", "consumerGroup", "leaseId");
    private static final KnownNames ACK_FIELDS = AckParser.FIELDS.and("type");
    private static final KnownNames INLINE_PUSH_FIELDS = PushItemParser.FIELDS.and("type", "items");
    private static final KnownNames PUSH_FIELDS = KnownNames.of("field of a push with items", "type", "items")
        .advising("it belongs into each item", "queue", "partition", "transactionId");
    private static final KnownNames POSITION_FIELDS = KnownNames.of("field of a position", "queue", "consumerGroup", "partition", "offset",
        "metadata", "subscriptionMode");
    static final int BODY_DEPTH = 5;
    private static final Pattern DIGITS = Pattern.compile("[0-9]+");
    private static final PushItemParser PUSHES = new PushItemParser(ErrorCode.BAD_REQUEST);

    private StepParser() {
    }

    static JsonValue body(byte[] body) {
        JsonValue root = JsonBody.parse(body, BODY_DEPTH, ErrorCode.BAD_REQUEST, "operations/*/error");
        if (!root.is(Kind.OBJECT)) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "the body must be an object");
        }
        return root;
    }

    static Step parse(JsonValue root, KvLimits limits) {
        FIELDS.check(root);
        List<JsonValue> operations = array(root, "operations");
        List<JsonValue> leases = array(root, "requiredLeases");
        List<JsonValue> keys = array(root, "kv");
        List<JsonValue> timers = array(root, "timers");
        List<JsonValue> positions = array(root, "positions");
        Step step = new Step();
        for (JsonValue lease : leases) {
            if (!lease.is(Kind.STRING)) {
                throw new Refusal(ErrorCode.BAD_REQUEST, "requiredLeases must hold strings");
            }
            step.lease(lease.string());
        }
        TimerParser.parse(timers).forEach(step::timer);
        KvParser.parse(keys, limits).forEach(step::key);
        requirePositions(positions.size());
        for (int i = 0; i < positions.size(); i++) {
            step.position(position(positions.get(i), "position at index " + i));
        }
        requireParts(step, operations.size());
        for (int i = 0; i < operations.size(); i++) {
            operation(operations.get(i), "operation at index " + i, step);
        }
        return step;
    }

    /** Checks a step that was built by Java code. */
    public static void check(Step step, KvLimits limits) {
        TimerParser.check(step.timers());
        limits.check(step.keys());
        requirePositions(step.positions().size());
        for (int i = 0; i < step.positions().size(); i++) {
            check(step.positions().get(i), "position at index " + i);
        }
        requireParts(step, step.operations().size());
        for (int i = 0; i < step.operations().size(); i++) {
            if (step.operations().get(i) instanceof Push push) {
                PUSHES.check(push, "operation at index " + i);
            } else {
                check((Ack) step.operations().get(i), "operation at index " + i);
            }
        }
    }

    /**
     * Refuses a step that needs something an operator has paused. Pushes of a step are never diverted by push maintenance, because their
     * duplicate check decides about the whole step.
     *
     * @throws Refusal kv_disabled or timers_disabled
     */
    static void requireNotPaused(Step step, Switches switches) {
        if (!step.keys().isEmpty()) {
            switches.require(Switch.KV);
        }
        if (step.timers().stream().anyMatch(Timer.Schedule.class::isInstance)) {
            switches.require(Switch.TIMERS_SCHEDULE);
        }
    }

    private static List<JsonValue> array(JsonValue root, String field) {
        JsonValue value = root.fieldOrNull(field);
        if (value == null) {
            return List.of();
        }
        if (!value.is(Kind.ARRAY)) {
            throw new Refusal(ErrorCode.BAD_REQUEST, field + " must be an array");
        }
        return value.elements();
    }

    private static void requireParts(Step step, int operations) {
        if (operations == 0 && step.keys().isEmpty() && step.timers().isEmpty() && step.positions().isEmpty()) {
            throw new StepRefusedException(ErrorCode.BAD_REQUEST.wireName(), "at least one of operations, kv, timers and positions must be non-empty");
        }
    }

    // -- positions --

    private static void requirePositions(int count) {
        if (count > MAX_POSITIONS) {
            throw badPosition(count + " positions in one call, the ceiling is " + MAX_POSITIONS);
        }
    }

    private static Position position(JsonValue element, String where) {
        if (!element.is(Kind.OBJECT)) {
            throw badPosition(where + " is not an object");
        }
        POSITION_FIELDS.check(element);
        JsonValue mode = element.field("subscriptionMode");
        Position position = new Position(positionText(element, "queue", where), positionText(element, "consumerGroup", where),
            positionText(element, "partition", where), offset(element, where), positionText(element, "metadata", where),
            mode == null ? null : mode.stringOrNull());
        check(position, where);
        return position;
    }

    private static String positionText(JsonValue element, String field, String where) {
        JsonValue value = element.fieldOrNull(field);
        if (value != null && !value.is(Kind.STRING)) {
            throw badPosition(where + ": " + field + " must be a string without NUL");
        }
        return value == null ? null : value.string();
    }

    private static Long offset(JsonValue element, String where) {
        JsonValue offset = element.field("offset");
        if (offset == null) {
            throw badPosition(where + ": offset is required; null forgets the position");
        }
        if (!offset.is(Kind.NULL) && !offset.isLong()) {
            throw badOffset(where);
        }
        return offset.is(Kind.NULL) ? null : (Long) offset.asLong();
    }

    private static void check(Position position, String where) {
        requireName(position.queue(), "queue", where);
        requireName(position.consumerGroup(), "consumerGroup", where);
        requirePositionText(position.partition(), "partition", where);
        if (!Names.fit(position.queue(), position.partition()) || !Names.fit(position.queue(), position.consumerGroup())) {
            throw new StepRefusedException(ErrorCode.NAME_TOO_LONG.wireName(), where + ": the names are longer than the store can keep");
        }
        requirePositionText(position.metadata(), "metadata", where);
        if (position.metadata() != null && position.metadata().getBytes(StandardCharsets.UTF_8).length > MAX_METADATA_BYTES) {
            throw new StepRefusedException(ErrorCode.TOO_LARGE.wireName(), where + ": metadata has more than " + MAX_METADATA_BYTES + " bytes");
        }
        if (position.offset() != null && position.offset() < 0) {
            throw badOffset(where);
        }
    }

    private static void requireName(String name, String field, String where) {
        requirePositionText(name, field, where);
        if (name == null || name.isEmpty()) {
            throw badPosition(where + ": " + field + " is required");
        }
    }

    private static void requirePositionText(String text, String field, String where) {
        if (text != null && Names.fault(text) != null) {
            throw badPosition(where + ": " + field + " must be a string without NUL");
        }
    }

    private static StepRefusedException badOffset(String where) {
        return badPosition(where + ": offset must be an integer from 0 to 9223372036854775807, or null");
    }

    private static StepRefusedException badPosition(String message) {
        return new StepRefusedException(ErrorCode.BAD_REQUEST.wireName(), message);
    }

    // -- acks and pushes --

    private static void operation(JsonValue element, String where, Step step) {
        JsonValue type = element.is(Kind.OBJECT) ? element.field("type") : null;
        String name = type == null ? null : type.stringOrNull();
        if ("ack".equals(name)) {
            step.ack(ack(element, where, step.operations().size()));
        } else if ("push".equals(name)) {
            push(element, where, step);
        } else {
            throw new Refusal(ErrorCode.BAD_REQUEST, where + " is no object of type \"ack\" or \"push\"");
        }
    }

    private static void push(JsonValue element, String where, Step step) {
        JsonValue items = element.fieldOrNull("items");
        (items == null ? INLINE_PUSH_FIELDS : PUSH_FIELDS).check(element);
        if (items == null) {
            requireInlinePush(element, where);
            step.push(message(element, where));
            return;
        }
        if (!items.is(Kind.ARRAY)) {
            throw new Refusal(ErrorCode.BAD_REQUEST, where + ": items must be an array");
        }
        int i = 0;
        for (JsonValue item : items.elements()) {
            PushItemParser.FIELDS.check(item);
            step.push(message(item, where + ", item at index " + i++));
        }
    }

    /** Wrong headers get a 200 with a reason. */
    private static Push message(JsonValue item, String where) {
        try {
            return PUSHES.parse(item, where);
        } catch (MessageHeaders.Refused e) {
            throw new StepRefusedException(e.code().wireName(), e.getMessage());
        }
    }

    /** An inline push without queue or payload gets a 200 with a reason; an item without them gets a 400. */
    private static void requireInlinePush(JsonValue element, String where) {
        JsonValue queue = element.fieldOrNull("queue");
        if (queue == null || "".equals(queue.stringOrNull()) || element.field("payload") == null) {
            throw new StepRefusedException(ErrorCode.BAD_REQUEST.wireName(), where + ": a push needs items, or queue and payload");
        }
    }

    private static Ack ack(JsonValue element, String where, int index) {
        ACK_FIELDS.check(element);
        JsonValue group = element.field("consumerGroup");
        String status = text(element, "status", where);
        requireText(status, "status", where);
        AckParser.requireStatusOfFailure(element, status, where, ErrorCode.BAD_REQUEST);
        String lease = text(element, "leaseId", where);
        requireText(lease, "leaseId", where);
        Ack ack = new Ack(text(element, "transactionId", where), partitionId(element, where), group == null ? null : group.stringOrNull(),
            lease, AckParser.status(status, index), text(element, "error", where), AckParser.delay(element, where, ErrorCode.BAD_REQUEST));
        check(ack, where);
        return AckParser.withOptions(ack, element, where, ErrorCode.BAD_REQUEST);
    }

    /** A number that is too large for a partition id names no partition, which is found out later. */
    private static long partitionId(JsonValue element, String where) {
        String text = text(element, "partitionId", where);
        requireText(text, "partitionId", where);
        if (text == null || !DIGITS.matcher(text).matches()) {
            throw new StepRefusedException(ErrorCode.BAD_REQUEST.wireName(), where + ": partitionId is not a partition id");
        }
        Long id = AckParser.partitionId(text);
        return id == null ? AckParser.NO_PARTITION : id;
    }

    private static void check(Ack ack, String where) {
        requireText(ack.transactionId(), "transactionId", where);
        requireText(ack.consumerGroup(), "consumerGroup", where);
        requireText(ack.leaseId(), "leaseId", where);
        AckParser.warnOfLongDelay(ack.delay());
    }

    private static void requireText(String text, String field, String where) {
        if (text != null && Names.fault(text) != null) {
            throw new Refusal(ErrorCode.BAD_REQUEST, where + ": " + field + " holds " + Names.fault(text));
        }
    }

    private static String text(JsonValue element, String field, String where) {
        JsonValue value = element.fieldOrNull(field);
        if (value != null && !value.is(Kind.STRING)) {
            throw new Refusal(ErrorCode.BAD_REQUEST, where + ": " + field + " must be a string");
        }
        return value == null ? null : value.string();
    }
}
