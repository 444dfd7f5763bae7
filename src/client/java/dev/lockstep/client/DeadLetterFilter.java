package dev.lockstep.client;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/**
 * Selects dead letters by their messages, in all queues unless it names one. Instances are immutable.
 *
 * <pre>{@code DeadLetterFilter.where("data.customerId = 4711").inQueue("mails")}</pre>
 */
@NullMarked
public final class DeadLetterFilter {
    static final String WHERE = "where";
    static final String PAYLOAD_CONTAINS = "payloadContains";

    private final Map<String, String> fields;

    private DeadLetterFilter(Map<String, String> others, String name, String value) {
        if (Objects.requireNonNull(value, name).isEmpty()) {
            throw new IllegalArgumentException(name + " must not be empty");
        }
        // a query would have a question mark in its place
        if (value.codePoints().anyMatch(point -> Character.getType(point) == Character.SURROGATE)) {
            throw new IllegalArgumentException(name + " holds half of a surrogate pair");
        }
        fields = new LinkedHashMap<>(others);
        fields.put(name, value);
    }

    /** Those that match a filter, in the text form or as JSON. Numbers are compared exactly, and JMS bodies and properties are read. */
    public static DeadLetterFilter where(String filter) {
        return new DeadLetterFilter(Map.of(), WHERE, filter);
    }

    /** Those that have a plain text anywhere in their payload or headers. It is case-sensitive. */
    public static DeadLetterFilter payloadContains(String text) {
        return new DeadLetterFilter(Map.of(), PAYLOAD_CONTAINS, text);
    }

    /** This filter for one queue. */
    public DeadLetterFilter inQueue(String queue) {
        return new DeadLetterFilter(fields, "queue", queue);
    }

    /** As the HTTP API names them. */
    Map<String, String> fields() {
        return fields;
    }
}
