package dev.lockstep.filter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.lockstep.step.Push;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Reads a property of a message as a JMS consumer gets it. docs/jms.md describes how properties are stored. */
@NullMarked
final class JmsProperties {
    /** Names that are both a header and a property. */
    private static final Pattern PLAIN = Pattern.compile("(?!jms-|queen-|correlation-id$|reply-to$)[a-z0-9._-]{1,64}");
    private static final Set<String> NUMBER_TYPES = Set.of("byte", "short", "long", "float", "double");

    private JmsProperties() {
    }

    /** Missing if the message has no such property. */
    static JsonNode read(MessageFilter.Subject message, String name) {
        JsonNode packed = FilterValues.at(message.headers().getOrDefault("jms-properties", "{}"), List.of(name));
        if (!packed.isMissingNode()) {
            return unwrapped(packed);
        }
        if (name.equals("JMSXGroupID") && !message.partition().equals(Push.DEFAULT_PARTITION)) {
            return TextNode.valueOf(message.partition());
        }
        String header = message.headers().get(name);
        return header != null && PLAIN.matcher(name).matches() ? TextNode.valueOf(header) : MissingNode.getInstance();
    }

    /** Unwraps a value such as {@code {"long":"7"}}. NaN stays wrapped, so that it compares with no number. */
    static JsonNode unwrapped(JsonNode typed) {
        if (typed.size() != 1 || NUMBER_TYPES.stream().noneMatch(typed::has)) {
            return typed;
        }
        JsonNode number = FilterValues.at(typed.elements().next().asText().replace("Infinity", "1e999"), List.of());
        return number.isNumber() ? number : typed;
    }
}
