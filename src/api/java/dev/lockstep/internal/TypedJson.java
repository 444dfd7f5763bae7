package dev.lockstep.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Base64;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The values of JMS properties and bodies as JSON. Strings, booleans and ints are plain; any other is an object with its type and its text,
 * as {@code {"long":"7"}}. Reading anything else throws an {@link IllegalArgumentException}.
 */
@NullMarked
public final class TypedJson {
    /** The header with the properties of a JMS message that are no headers themselves. */
    public static final String PROPERTIES = "jms-properties";
    /** Names that are both a header and a property. */
    public static final Pattern PLAIN = Pattern.compile("(?!jms-|queen-|correlation-id$|reply-to$)[a-z0-9._-]{1,64}");

    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private TypedJson() {
    }

    public static JsonNode ofMap(Map<String, @Nullable Object> values) {
        ObjectNode object = NODES.objectNode();
        values.forEach((name, value) -> object.set(name, of(value)));
        return object;
    }

    public static JsonNode of(@Nullable Object value) {
        if (value instanceof byte[] bytes) {
            return NODES.objectNode().put("bytes", bytes);
        }
        if (value instanceof Character character) {
            return NODES.objectNode().put("char", Integer.toString(character));
        }
        if (value instanceof Number && !(value instanceof Integer)) {
            return NODES.objectNode().put(value.getClass().getSimpleName().toLowerCase(Locale.ROOT), value.toString());
        }
        return value == null ? NODES.nullNode() : NODES.pojoNode(value);
    }

    public static Map<String, @Nullable Object> map(JsonNode object) {
        require(object.isObject(), "an object");
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        object.properties().forEach(field -> values.put(field.getKey(), value(field.getValue())));
        return values;
    }

    public static @Nullable Object value(JsonNode node) {
        if (node.isNull() || node.isTextual()) {
            return node.textValue();
        }
        if (node.isBoolean()) {
            return node.booleanValue();
        }
        if (node.isInt() || node.isLong()) {
            return node.numberValue();
        }
        if (node.isFloatingPointNumber()) {
            return node.doubleValue();
        }
        require(node.isObject() && node.size() == 1, "a simple value");
        String text = node.elements().next().asText();
        return switch (node.fieldNames().next()) {
            case "byte" -> Byte.valueOf(text);
            case "short" -> Short.valueOf(text);
            case "long" -> Long.valueOf(text);
            case "float" -> Float.valueOf(text);
            case "double" -> Double.valueOf(text);
            case "char" -> Character.valueOf((char) Integer.parseInt(text));
            case "bytes" -> bytes(node.elements().next());
            default -> throw new IllegalArgumentException("a value has an unknown type");
        };
    }

    public static byte[] bytes(JsonNode base64) {
        require(base64.isTextual(), "a string in Base64");
        return Base64.getDecoder().decode(base64.textValue());
    }

    public static void require(boolean holds, String expected) {
        if (!holds) {
            throw new IllegalArgumentException(expected + " was expected");
        }
    }
}
