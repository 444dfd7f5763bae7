package dev.lockstep.filter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.lockstep.internal.TypedJson;
import dev.lockstep.step.Push;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.NullMarked;

/** Reads a property of a message as a JMS consumer gets it. docs/jms.md describes how properties are stored. */
@NullMarked
final class JmsProperties {
    /** The fields of a JMS message that look like properties, and the headers that have them. */
    private static final Map<String, String> HEADERS = Map.of("JMSCorrelationID", "correlation-id", "JMSReplyTo", "reply-to",
        "JMSMessageID", "jms-id", "JMSTimestamp", "jms-timestamp", "JMSType", "jms-type", "JMSDeliveryMode", "jms-delivery-mode",
        "JMSPriority", "jms-priority", "JMSExpiration", "jms-expiration", "JMSDeliveryTime", "jms-delivery-time");
    private static final Set<String> NOT_STORED = Set.of("JMSDestination", "JMSRedelivered", "JMSXDeliveryCount");

    private JmsProperties() {
    }

    /** Why no stored message has a property of this name, and what to use instead; empty if one may. */
    static Optional<String> whyNone(String name) {
        return NOT_STORED.contains(name) ? Optional.of(name + " is not stored with a message, so no filter can test it")
            : Optional.ofNullable(HEADERS.get(name)).map(header -> name + " is no property; use headers." + header);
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
