package dev.lockstep.stream;

import dev.lockstep.ack.AckParser;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.JsonValue.Kind;
import dev.lockstep.platform.json.KnownNames;
import dev.lockstep.push.PushItemParser;
import dev.lockstep.step.Ack;
import dev.lockstep.step.Push;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

/** Reads the bodies of the stream routes. A field that is null counts as absent, except the value of a state operation. */
public final class StreamParser {
    /** The size of a state key in UTF-8. */
    static final int MAX_KEY_BYTES = 2048;
    /** The size of a state value in UTF-8. */
    static final int MAX_VALUE_BYTES = 16 * 1024 * 1024;
    static final int MAX_STATE_OPERATIONS = 10_000;

    private static final int BODY_DEPTH = 3;
    private static final KnownNames QUERY_FIELDS = KnownNames.of("field of a query", "name", "source_queue", "sink_queue", "config_hash",
        "reset");
    private static final KnownNames READ_FIELDS = KnownNames.of("field of a read", "query_id", "partition_id", "keys", "key_prefix",
        "ripe_at_or_before");
    private static final KnownNames CYCLE_FIELDS = KnownNames.of("field of a cycle", "query_id", "partition_id", "consumer_group",
        "state_ops", "push_items", "release_lease", "ack");
    private static final KnownNames ACK_FIELDS = KnownNames.of("field of a cycle's ack", "transactionId", "leaseId", "status", "error",
        "count");
    private static final KnownNames STATE_FIELDS = KnownNames.of("field of a state op", "type", "key", "value");
    private static final String EMPTY_OBJECT = "{}";
    private static final PushItemParser PUSHES = new PushItemParser(ErrorCode.BAD_REQUEST);

    private StreamParser() {
    }

    /**
     * A stream program that a client starts.
     *
     * @param sinkQueue null if it has none
     * @param reset whether to delete the state if the stored hash is another one
     */
    public record Registration(String name, String sourceQueue, String sinkQueue, String configHash, boolean reset) {
    }

    /**
     * What to read of a shard. The filters apply together.
     *
     * @param keys null for all keys
     * @param prefix empty for all keys
     * @param ripeAt the latest end of a window, in milliseconds since 1970; null for all rows, windows or not
     */
    public record StateRead(UUID queryId, long partitionId, List<String> keys, String prefix, Double ripeAt) {
    }

    /**
     * Stores or deletes a key.
     *
     * @param value JSON text; null deletes the key
     * @param windowEnd the number {@code windowEnd} of the value, or null
     */
    public record StateOperation(String key, String value, Double windowEnd) {
        boolean isDelete() {
            return value == null;
        }
    }

    /**
     * One step of a stream program.
     *
     * @param ack names the cursor; settles messages only if {@code acks}
     * @param acks whether the client sent an ack
     * @param count how many messages it settles; null if the client did not say
     */
    public record Cycle(UUID queryId, Ack ack, boolean acks, Long count, boolean releaseLease, List<StateOperation> state, List<Push> pushes) {
        long partitionId() {
            return ack.partitionId();
        }

        /** Whether it closes windows of a partition that nobody reads at the moment. */
        boolean isFlush() {
            return !acks && state.stream().anyMatch(StateOperation::isDelete);
        }
    }

    static Registration registration(byte[] body) {
        JsonValue root = object(body, QUERY_FIELDS);
        String name = requiredText(root, "name");
        String source = requiredText(root, "source_queue");
        String sink = text(root, "sink_queue");
        String hash = requiredText(root, "config_hash");
        Names.requireFit(name, "");
        Names.requireFit(source, "");
        Names.requireFit(sink == null ? "" : sink, "");
        return new Registration(name, source, sink == null || sink.isEmpty() ? null : sink, hash, flag(root, "reset", false));
    }

    static StateRead stateRead(byte[] body) {
        JsonValue root = object(body, READ_FIELDS);
        UUID queryId = queryId(root);
        String partition = partition(root);
        JsonValue keys = root.fieldOrNull("keys");
        boolean all = keys == null || !keys.is(Kind.ARRAY) || keys.elements().isEmpty();
        JsonValue prefix = root.fieldOrNull("key_prefix");
        // no key holds a NUL, and the database takes none
        return new StateRead(queryId, partitionId(partition),
            all ? null : keys.elements().stream().map(JsonValue::stringOrNull).filter(key -> key != null && key.indexOf('\0') < 0).toList(),
            prefix == null || !prefix.is(Kind.STRING) ? "" : withoutNul(prefix.string(), "key_prefix"), number(root.field("ripe_at_or_before")));
    }

    static Cycle cycle(byte[] body) {
        JsonValue root = object(body, CYCLE_FIELDS);
        UUID queryId = queryId(root);
        String partition = partition(root);
        String group = text(root, "consumer_group");
        Names.requireFit(group == null ? "" : group, "");
        List<JsonValue> operations = array(root, "state_ops");
        if (operations.size() > MAX_STATE_OPERATIONS) {
            throw bad("state_ops has " + operations.size() + " elements, the limit is " + MAX_STATE_OPERATIONS);
        }
        List<StateOperation> state = new ArrayList<>();
        for (JsonValue operation : operations) {
            STATE_FIELDS.check(operation);
            state.add(stateOperation(operation, "state op at index " + state.size() + ": "));
        }
        List<Push> pushes = new ArrayList<>();
        for (JsonValue item : array(root, "push_items")) {
            PushItemParser.FIELDS.check(item);
            pushes.add(PUSHES.parse(item, "push item at index " + pushes.size()));
        }
        boolean release = flag(root, "release_lease", true);
        JsonValue ack = root.fieldOrNull("ack");
        if (ack == null) {
            return new Cycle(queryId, new Ack(null, partitionId(partition), group, null, null, null), false, null, release, state, pushes);
        }
        if (!ack.is(Kind.OBJECT)) {
            throw bad("ack must be an object");
        }
        ACK_FIELDS.check(ack);
        Long count = count(ack);
        String transactionId = text(ack, "transactionId");
        AckParser.requireStatusOfFailure(ack, text(ack, "status"), "ack", ErrorCode.BAD_REQUEST);
        Ack.Status status = status(text(ack, "status"));
        if ((transactionId == null || transactionId.isEmpty()) && (count == null || status != Ack.Status.COMPLETED)) {
            throw bad("ack needs a transactionId" + (status == Ack.Status.COMPLETED ? " or a count" : " with this status"));
        }
        String lease = text(ack, "leaseId");
        JsonValue error = ack.fieldOrNull("error");
        if (error != null && !error.is(Kind.STRING)) {
            throw bad("error must be a string");
        }
        return new Cycle(queryId, new Ack(transactionId, partitionId(partition), group, lease, status, error == null ? null : error.string()), true,
            count, release, state, pushes);
    }

    private static StateOperation stateOperation(JsonValue operation, String where) {
        String type = operation.is(Kind.OBJECT) && operation.field("type") != null ? operation.field("type").stringOrNull() : null;
        boolean upsert = "upsert".equals(type);
        if (!upsert && !"delete".equals(type)) {
            throw bad(where + "type must be upsert or delete");
        }
        String key = operation.field("key") == null ? null : operation.field("key").stringOrNull();
        if (key == null) {
            throw bad(where + "key must be a string");
        }
        withoutNul(key, where + "key");
        if (!upsert) {
            return new StateOperation(key, null, null);
        }
        JsonValue value = operation.field("value");
        String text = value == null ? EMPTY_OBJECT : value.text();
        requireSize(key, MAX_KEY_BYTES, where + "the key");
        requireSize(text, MAX_VALUE_BYTES, where + "the value");
        return new StateOperation(key, text, value == null || !value.is(Kind.OBJECT) ? null : number(value.field("windowEnd")));
    }

    private static void requireSize(String text, int maxBytes, String what) {
        // no char takes more than three bytes
        if (text.length() > maxBytes / 3 && text.getBytes(StandardCharsets.UTF_8).length > maxBytes) {
            throw new Refusal(ErrorCode.STATE_TOO_LARGE, what + " has more than " + maxBytes + " bytes");
        }
    }

    private static Ack.Status status(String text) {
        return switch (text == null ? "completed" : text.toLowerCase(Locale.ROOT)) {
            case "completed", "success" -> Ack.Status.COMPLETED;
            case "failed" -> Ack.Status.FAILED;
            case "retry" -> Ack.Status.RETRY;
            case "dlq" -> Ack.Status.DEAD_LETTER;
            default -> throw bad("status must be completed, failed, retry or dlq");
        };
    }

    private static Long count(JsonValue ack) {
        JsonValue count = ack.fieldOrNull("count");
        if (count != null && (!count.isLong() || count.asLong() < 0)) {
            throw bad("count must be an integer from 0");
        }
        return count == null ? null : (Long) count.asLong();
    }

    static JsonValue object(byte[] body, KnownNames fields) {
        JsonValue root = JsonBody.parse(body, BODY_DEPTH, ErrorCode.BAD_BODY, "ack/error");
        if (!root.is(Kind.OBJECT)) {
            throw bad("the body must be an object");
        }
        fields.check(root);
        return root;
    }

    static UUID queryId(JsonValue root) {
        UUID id = root.field("query_id") == null ? null : root.field("query_id").uuidOrNull();
        if (id == null) {
            throw bad("query_id must be a UUID");
        }
        return id;
    }

    private static String partition(JsonValue root) {
        String partition = text(root, "partition_id");
        if (partition == null) {
            throw bad("partition_id is required");
        }
        return partition;
    }

    /** Called last, because a body that is invalid in another way is a 400. */
    private static long partitionId(String text) {
        Long id = AckParser.partitionId(text);
        if (id == null) {
            throw new Refusal(ErrorCode.NOT_FOUND, "there is no such partition");
        }
        return id;
    }

    private static String requiredText(JsonValue object, String field) {
        String text = text(object, field);
        if (text == null || text.isEmpty()) {
            throw bad(field + " is required");
        }
        return text;
    }

    static String text(JsonValue object, String field) {
        JsonValue value = object.fieldOrNull(field);
        if (value != null && !value.is(Kind.STRING)) {
            throw bad(field + " must be a string");
        }
        return value == null ? null : withoutNul(value.string(), field);
    }

    private static String withoutNul(String text, String what) {
        if (text.indexOf('\0') >= 0) {
            throw bad(what + " holds a NUL");
        }
        return text;
    }

    private static boolean flag(JsonValue object, String field, boolean ifAbsent) {
        JsonValue value = object.fieldOrNull(field);
        if (value != null && !value.isBoolean()) {
            throw bad(field + " must be a boolean");
        }
        return value == null ? ifAbsent : value.is(Kind.TRUE);
    }

    static List<JsonValue> array(JsonValue object, String field) {
        JsonValue value = object.fieldOrNull(field);
        if (value != null && !value.is(Kind.ARRAY)) {
            throw bad(field + " must be an array");
        }
        return value == null ? List.of() : value.elements();
    }

    private static Double number(JsonValue value) {
        BigDecimal number = value == null ? null : value.numberOrNull();
        return number == null ? null : (Double) number.doubleValue();
    }

    static Refusal bad(String why) {
        return new Refusal(ErrorCode.BAD_REQUEST, why);
    }
}
