package dev.lockstep.filter;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.TextNode;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Reads the body of a message as a JMS consumer gets it. docs/jms.md describes how bodies are stored. */
@NullMarked
public final class JmsBodies {
    private JmsBodies() {
    }

    /** The body as JSON text; empty if no filter can read it. The payload of a message from another sender is its body. */
    public static Optional<String> read(Map<String, String> headers, String payload) {
        try {
            return switch (headers.getOrDefault("jms-body", headers.containsKey("jms-id") ? "text" : "none")) {
                case "none" -> Optional.of(payload);
                case "text" -> Optional.of(payload.startsWith("\"") ? ofText(whole(payload).asText()) : payload);
                case "bytes" -> Optional.of(whole(payload)).filter(JsonNode::isTextual).flatMap(JmsBodies::ofBytes);
                case "map", "stream" -> Optional.of(whole(payload)).filter(JsonNode::isContainerNode).map(JmsBodies::ofValues);
                default -> Optional.empty();
            };
        } catch (IllegalArgumentException damaged) {
            return Optional.empty();
        }
    }

    private static JsonNode whole(String json) {
        return FilterValues.at(json, List.of());
    }

    private static String ofText(String text) {
        JsonNode json = whole(text);
        return json.isContainerNode() || json.isPojo() ? text : TextNode.valueOf(text).toString();
    }

    /** Spring's converter sends JSON as bytes. */
    private static Optional<String> ofBytes(JsonNode base64) {
        try {
            byte[] bytes = Base64.getDecoder().decode(base64.textValue());
            String text = StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes)).toString();
            return Optional.of(whole(text).isMissingNode() ? TextNode.valueOf(text).toString() : text);
        } catch (CharacterCodingException binary) {
            return Optional.empty();
        }
    }

    private static String ofValues(JsonNode values) {
        return values.isArray() ? FilterValues.elements(values).map(JmsBodies::ofValue).collect(Collectors.joining(",", "[", "]"))
            : values.properties().stream().map(field -> TextNode.valueOf(field.getKey()) + ":" + ofValue(field.getValue()))
                .collect(Collectors.joining(",", "{", "}"));
    }

    private static String ofValue(JsonNode typed) {
        JsonNode value = typed.has("char") ? TextNode.valueOf(Character.toString(Integer.parseInt(typed.path("char").asText())))
            : JmsProperties.unwrapped(typed);
        return value.isNumber() ? value.asText() : value.toString();
    }
}
