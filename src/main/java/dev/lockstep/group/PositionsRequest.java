package dev.lockstep.group;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.KnownNames;
import dev.lockstep.step.Push;
import java.util.List;

/**
 * Asks for the positions of a group (contract section E.3).
 *
 * @param entries null for all queues on which the group is registered
 */
record PositionsRequest(String group, List<Entry> entries) {
    private static final int MAX_ENTRIES = 65_536;
    private static final KnownNames ENTRY_FIELDS = KnownNames.of("field of an entry", "queue", "partition");
    private static final int DEPTH = 3;

    record Entry(String queue, String partition) {
    }

    /** @throws Refusal bad_request */
    static PositionsRequest parse(byte[] bytes) {
        JsonValue body = JsonBody.parse(bytes, DEPTH, ErrorCode.BAD_REQUEST);
        if (!body.is(JsonValue.Kind.OBJECT)) {
            throw refusal("the body must be a JSON object");
        }
        String group = name(body, "consumerGroup", "consumerGroup is required");
        KnownNames.of("field of this call's body", "consumerGroup", "entries").check(body);
        JsonValue entries = body.fieldOrNull("entries");
        return new PositionsRequest(group, entries == null ? null : entries(entries));
    }

    private static List<Entry> entries(JsonValue entries) {
        if (!entries.is(JsonValue.Kind.ARRAY)) {
            throw refusal("entries is an array");
        }
        List<JsonValue> elements = entries.elements();
        if (elements.size() > MAX_ENTRIES) {
            throw refusal("at most " + MAX_ENTRIES + " entries, got " + elements.size());
        }
        return elements.stream().map(PositionsRequest::entry).toList();
    }

    private static Entry entry(JsonValue element) {
        String complaint = "every entry names a queue";
        if (!element.is(JsonValue.Kind.OBJECT)) {
            throw refusal(complaint);
        }
        String queue = name(element, "queue", complaint);
        ENTRY_FIELDS.check(element);
        JsonValue partition = element.fieldOrNull("partition");
        if (partition != null && partition.stringOrNull() == null) {
            throw refusal("a partition is a string");
        }
        boolean isDefault = partition == null || partition.string().isEmpty();
        return new Entry(queue, isDefault ? Push.DEFAULT_PARTITION : withoutNul(partition.string()));
    }

    private static String name(JsonValue object, String field, String complaint) {
        JsonValue value = object.fieldOrNull(field);
        String text = value == null ? null : value.stringOrNull();
        if (text == null || text.isEmpty()) {
            throw refusal(complaint);
        }
        return withoutNul(text);
    }

    private static String withoutNul(String name) {
        if (name.indexOf('\0') >= 0) {
            throw refusal("a name must not hold a NUL");
        }
        return name;
    }

    private static Refusal refusal(String message) {
        return new Refusal(ErrorCode.BAD_REQUEST, message);
    }
}
