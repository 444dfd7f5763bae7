package dev.lockstep.platform.json;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.lockstep.internal.Decimals;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.LimitRefusal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * A value of a JSON body. It keeps the text as the client sent it: the digits of numbers, the order of keys and the escapes. Methods decode
 * only what they return.
 */
public final class JsonValue {
    /** The maximum number of elements of an array, and of fields of an object, that is parsed. */
    public static final int MAX_ELEMENTS = 100_000;

    /** The maximum number of values of a body that are parsed at once. */
    private static final int MAX_VALUES = 1_000_000;

    /** The types of JSON values. */
    public enum Kind { OBJECT, ARRAY, STRING, NUMBER, TRUE, FALSE, NULL }

    private static final int MAX_NUMBER_LENGTH = 1000;

    private final byte[] body;
    private final int start;
    private final int end;
    private final Kind kind;
    private final List<JsonValue> elements;
    private final Map<String, JsonValue> fields;

    JsonValue(byte[] body, int start, int end, Kind kind, List<JsonValue> elements, Map<String, JsonValue> fields) {
        this.body = body;
        this.start = start;
        this.end = end;
        this.kind = kind;
        this.elements = elements;
        this.fields = fields;
    }

    /** Reads the values of a parser whose input starts at {@code base} of the body, and counts them in {@code values}. */
    record Reader(JsonParser parser, byte[] body, int base, int[] values) {
        JsonValue read(int depth) throws IOException {
            countValue();
            int start = base + (int) parser.currentTokenLocation().getByteOffset();
            JsonToken token = parser.currentToken();
            List<JsonValue> elements = null;
            Map<String, JsonValue> fields = null;
            if (token == JsonToken.START_ARRAY && depth > 0) {
                elements = elements(depth);
            } else if (token == JsonToken.START_OBJECT && depth > 0) {
                fields = fields(depth);
            } else if (token.isStructStart()) {
                parser.skipChildren();
            } else {
                parser.finishToken();
            }
            return new JsonValue(body, start, end(token, start), kind(token), elements, fields);
        }

        private void countValue() {
            if (++values[0] > MAX_VALUES) {
                throw tooMany("the body has more than " + MAX_VALUES + " values");
            }
            if (values[0] % CallMemory.VALUES_PER_UNIT == 0) {
                CallMemory.takeForValues();
            }
        }

        private static void requireRoom(int elements) {
            if (elements >= MAX_ELEMENTS) {
                throw tooMany("an array or object of the body has more than " + MAX_ELEMENTS + " elements");
            }
        }

        private static LimitRefusal tooMany(String what) {
            return new LimitRefusal(ErrorCode.TOO_LARGE, what + "; send them in several calls");
        }

        /** The end of a value. After a number that is the whole body, the parser has already read the spaces behind it. */
        private int end(JsonToken token, int start) throws IOException {
            return token.isNumeric() ? start + parser.getTextLength() : base + (int) parser.currentLocation().getByteOffset();
        }

        private List<JsonValue> elements(int depth) throws IOException {
            List<JsonValue> elements = new ArrayList<>();
            while (parser.nextToken() != JsonToken.END_ARRAY) {
                requireRoom(elements.size());
                elements.add(read(depth - 1));
            }
            return elements;
        }

        private Map<String, JsonValue> fields(int depth) throws IOException {
            Map<String, JsonValue> fields = new LinkedHashMap<>();
            while (parser.nextToken() != JsonToken.END_OBJECT) {
                requireRoom(fields.size());
                String name = parser.currentName();
                parser.nextToken();
                fields.put(name, read(depth - 1));
            }
            return fields;
        }
    }

    public Kind kind() {
        return kind;
    }

    public boolean is(Kind asked) {
        return kind == asked;
    }

    /** The JSON text of the value, as the client sent it. */
    public String text() {
        return new String(body, start, end - start, StandardCharsets.UTF_8);
    }

    /** The JSON text without whitespace between tokens. */
    public String compact() {
        return JsonText.compact(body, start, end);
    }

    /** The decoded string. */
    public String string() {
        require(Kind.STRING);
        if (!hasEscape()) {
            return new String(body, start + 1, end - start - 2, StandardCharsets.UTF_8);
        }
        try (JsonParser parser = JsonText.FACTORY.createParser(body, start, end - start)) {
            parser.nextToken();
            return parser.getText();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private boolean hasEscape() {
        for (int i = start; i < end; i++) {
            if (body[i] == '\\') {
                return true;
            }
        }
        return false;
    }

    /** The decoded string; null for other values. */
    public String stringOrNull() {
        return kind == Kind.STRING ? string() : null;
    }

    /**
     * The exact number; null for other values, for numbers with more than {@value #MAX_NUMBER_LENGTH} characters, and for exponents that
     * {@link BigDecimal} cannot hold.
     */
    public BigDecimal numberOrNull() {
        // parsing takes quadratic time
        if (kind != Kind.NUMBER || end - start > MAX_NUMBER_LENGTH) {
            return null;
        }
        try {
            return new BigDecimal(text());
        } catch (NumberFormatException beyondAllBounds) {
            return null;
        }
    }

    /** Whether the value is an integer that fits 64 bits. {@code 1.0} is one; {@code 1.5} and {@code "1"} are not. */
    public boolean isLong() {
        BigDecimal number = numberOrNull();
        return number != null && Decimals.isWhole(number, 20) && number.toBigInteger().bitLength() < Long.SIZE;
    }

    public long asLong() {
        return numberOrNull().longValueExact();
    }

    public boolean isBoolean() {
        return kind == Kind.TRUE || kind == Kind.FALSE;
    }

    /** The UUID of a string; null for other values and other strings. */
    public UUID uuidOrNull() {
        String text = stringOrNull();
        if (text == null || text.length() != 36) {
            return null;
        }
        try {
            UUID uuid = UUID.fromString(text);
            // fromString also accepts signs and groups of other lengths
            return uuid.toString().equalsIgnoreCase(text) ? uuid : null;
        } catch (IllegalArgumentException notOne) {
            return null;
        }
    }

    /** The elements of an array. */
    public List<JsonValue> elements() {
        require(Kind.ARRAY);
        return elements != null ? elements : expanded().elements;
    }

    /** The fields of an object. Of duplicate names the last one counts. */
    public Map<String, JsonValue> fields() {
        require(Kind.OBJECT);
        return fields != null ? fields : expanded().fields;
    }

    /** A field of an object; null if it is absent. */
    public JsonValue field(String name) {
        return fields().get(name);
    }

    /** A field of an object; null if it is absent or JSON null. */
    public JsonValue fieldOrNull(String name) {
        JsonValue value = field(name);
        return value == null || value.is(Kind.NULL) ? null : value;
    }

    /** The whole body that this value is part of. */
    byte[] body() {
        return body;
    }

    /** Replaces halves of surrogate pairs in the strings at a path, in the body itself. {@code *} stands for each element of an array. */
    void replaceLoneSurrogates(List<String> path) {
        if (path.isEmpty()) {
            if (kind == Kind.STRING) {
                JsonText.replaceLoneSurrogates(body, start, end);
            }
        } else if (kind == Kind.ARRAY && path.get(0).equals("*")) {
            elements().forEach(element -> element.replaceLoneSurrogates(path.subList(1, path.size())));
        } else if (kind == Kind.OBJECT && field(path.get(0)) != null) {
            field(path.get(0)).replaceLoneSurrogates(path.subList(1, path.size()));
        }
    }

    private JsonValue expanded() {
        return expand(body, start, end);
    }

    private void require(Kind asked) {
        if (kind != asked) {
            throw new IllegalStateException("a JSON " + kind + " is not a " + asked);
        }
    }

    private static JsonValue.Kind kind(JsonToken token) {
        return switch (token) {
            case START_OBJECT -> JsonValue.Kind.OBJECT;
            case START_ARRAY -> JsonValue.Kind.ARRAY;
            case VALUE_STRING -> JsonValue.Kind.STRING;
            case VALUE_NUMBER_INT, VALUE_NUMBER_FLOAT -> JsonValue.Kind.NUMBER;
            case VALUE_TRUE -> JsonValue.Kind.TRUE;
            case VALUE_FALSE -> JsonValue.Kind.FALSE;
            case VALUE_NULL -> JsonValue.Kind.NULL;
            default -> throw new IllegalStateException("no value starts with " + token);
        };
    }

    /** Parses one level of a part of a checked body. */
    static JsonValue expand(byte[] body, int start, int end) {
        try (JsonParser parser = JsonText.FACTORY.createParser(body, start, end - start)) {
            parser.nextToken();
            return new Reader(parser, body, start, new int[1]).read(1);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
