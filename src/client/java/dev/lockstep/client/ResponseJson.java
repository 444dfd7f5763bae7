package dev.lockstep.client;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.lockstep.step.Json;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Reads responses. Payloads and the values of keys stay text, so that they arrive as they were written, whatever they contain. The server
 * has checked them, so this class only looks for their end. Jackson cannot do that without parsing them.
 */
@NullMarked
final class ResponseJson {
    private static final Set<String> KEPT_AS_TEXT = Set.of("data", "value", "payload", "headers", "options");
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    /** Limits the nesting outside payloads, to prevent a stack overflow. */
    private static final int MAX_DEPTH = 256;
    private static final JsonFactory PARSERS = JsonFactory.builder()
        .streamReadConstraints(StreamReadConstraints.builder().maxStringLength(Integer.MAX_VALUE).build()).build();

    private final String body;
    private int at;

    private ResponseJson(String body) {
        this.body = body;
    }

    /** The JSON object in a body; missing if there is none. */
    static JsonNode read(String body) {
        ResponseJson reader = new ResponseJson(body);
        try {
            return !body.isEmpty() && reader.takes('{') ? reader.object(1) : MissingNode.getInstance();
        } catch (IOException | NumberFormatException notJson) {
            return MissingNode.getInstance();
        }
    }

    /** A payload or a value in what {@link #read} has returned; JSON's null if it is absent. */
    static Json value(@Nullable JsonNode kept) {
        return Json.checked(kept == null ? "null" : kept.textValue());
    }

    /** The headers of a message, a dead letter or a schedule. */
    static Map<String, String> headers(JsonNode owner) {
        Map<String, String> headers = new HashMap<>();
        if (owner.has("headers")) {
            value(owner.get("headers")).tree().properties().forEach(header -> headers.put(header.getKey(), header.getValue().asText()));
        }
        return Map.copyOf(headers);
    }

    private JsonNode node(int depth) throws IOException {
        require(depth < MAX_DEPTH);
        if (takes('{')) {
            return object(depth + 1);
        }
        if (takes('[')) {
            return array(depth + 1);
        }
        if (next() == '"') {
            return NODES.textNode(string());
        }
        String word = text();
        return switch (word) {
            case "null" -> NODES.nullNode();
            case "true" -> NODES.booleanNode(true);
            case "false" -> NODES.booleanNode(false);
            default -> NODES.numberNode(new BigDecimal(word));
        };
    }

    private JsonNode object(int depth) throws IOException {
        ObjectNode object = NODES.objectNode();
        while (!takes('}')) {
            require(object.isEmpty() || takes(','));
            String name = string();
            require(takes(':'));
            object.set(name, KEPT_AS_TEXT.contains(name) ? NODES.textNode(text()) : node(depth));
        }
        return object;
    }

    private JsonNode array(int depth) throws IOException {
        ArrayNode array = NODES.arrayNode();
        while (!takes(']')) {
            require(array.isEmpty() || takes(','));
            array.add(node(depth));
        }
        return array;
    }

    private String string() throws IOException {
        require(next() == '"');
        int start = at;
        skipString();
        String content = body.substring(start + 1, at - 1);
        if (content.indexOf('\\') < 0) {
            return content;
        }
        try (JsonParser parser = PARSERS.createParser(body.substring(start, at))) {
            return parser.nextTextValue();
        }
    }

    /** Returns the next value as raw text. */
    private String text() throws IOException {
        char first = next();
        int start = at;
        if (first == '"') {
            skipString();
        } else if (first == '{' || first == '[') {
            skipNested();
        } else {
            while (at < body.length() && isOfWord(body.charAt(at))) {
                at++;
            }
        }
        require(at > start);
        return body.substring(start, at);
    }

    private static boolean isOfWord(char c) {
        return Character.isLetterOrDigit(c) || c == '-' || c == '+' || c == '.';
    }

    private void skipNested() throws IOException {
        int depth = 0;
        do {
            char c = next();
            if (c == '"') {
                skipString();
            } else {
                depth += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
                at++;
            }
        } while (depth > 0);
    }

    private void skipString() throws IOException {
        do {
            at = body.indexOf('"', at + 1);
            require(at >= 0);
        } while (isEscaped(at));
        at++;
    }

    private boolean isEscaped(int quote) {
        int first = quote;
        while (body.charAt(first - 1) == '\\') {
            first--;
        }
        return (quote - first) % 2 == 1;
    }

    private boolean takes(char expected) throws IOException {
        boolean isThere = next() == expected;
        at += isThere ? 1 : 0;
        return isThere;
    }

    /** Moves to the next character that is not white space, and returns it. */
    private char next() throws IOException {
        for (; at < body.length(); at++) {
            char c = body.charAt(at);
            if (c != ' ' && c != '\n' && c != '\r' && c != '\t') {
                return c;
            }
        }
        throw new IOException("the body ends early");
    }

    private static void require(boolean isJson) throws IOException {
        if (!isJson) {
            throw new IOException("the body is not JSON");
        }
    }
}
