package dev.lockstep.filter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.lockstep.internal.TypedJson;
import dev.lockstep.step.Push;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** Reads a property of a message as a JMS consumer gets it. docs/jms.md describes how properties are stored. */
@NullMarked
final class JmsProperties {
    private JmsProperties() {
    }

    /** Missing if the message has no such property. */
    static JsonNode read(MessageFilter.Subject message, String name) {
        JsonNode packed = FilterValues.at(message.headers().getOrDefault(TypedJson.PROPERTIES, "{}"), List.of(name));
        if (!packed.isMissingNode()) {
            return unwrapped(packed);
        }
        String partition = message.partition();
        if (name.equals("JMSXGroupID") && partition != null && !partition.equals(Push.DEFAULT_PARTITION)) {
            return TextNode.valueOf(partition);
        }
        String header = message.headers().get(name);
        return header != null && TypedJson.PLAIN.matcher(name).matches() ? TextNode.valueOf(header) : MissingNode.getInstance();
    }

    /** Unwraps a value such as {@code {"long":"7"}}. NaN stays wrapped, so that it compares with no number. */
    static JsonNode unwrapped(JsonNode typed) {
        try {
            JsonNode number = typed.isObject() && TypedJson.value(typed) instanceof Number value
                ? FilterValues.at(value.toString().replace("Infinity", "1e999"), List.of()) : typed;
            return number.isNumber() ? number : typed;
        } catch (IllegalArgumentException notTyped) {
            return typed;
        }
    }
}
