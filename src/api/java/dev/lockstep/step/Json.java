package dev.lockstep.step;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.lockstep.internal.PayloadCodecs;
import dev.lockstep.internal.WriteLosses;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Type;
import java.util.Objects;

/** A JSON value as text: the payload of a message, or the value of a key. Numbers keep all their digits. */
public final class Json {
    /** The maximum depth of arrays and objects. */
    public static final int MAX_DEPTH = 1000;

    private static final JsonFactory PARSERS = parsers();
    private static final Json NULL = checked("null");

    private final String text;
    private final PayloadCodecs.Codec codec;

    /** @throws IllegalArgumentException if the text is not one JSON value */
    public Json(String text) {
        this(requireJson(text), null);
    }

    private Json(String text, PayloadCodecs.Codec codec) {
        this.text = text;
        this.codec = codec;
    }

    /** New parsers that accept all that the server accepts. */
    static JsonFactory parsers() {
        return JsonFactory.builder()
            .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
            .streamReadConstraints(StreamReadConstraints.builder().maxNestingDepth(MAX_DEPTH)
                .maxStringLength(Integer.MAX_VALUE).maxNumberLength(Integer.MAX_VALUE).maxNameLength(Integer.MAX_VALUE).build())
            .build();
    }

    /** For text that is known to be JSON, such as a value of a parsed body. It is not checked again. */
    public static Json checked(String text) {
        return new Json(text, null);
    }

    /**
     * Converts a value: a {@code Json} stays as it is, everything else is written by Jackson. So a Java string becomes a JSON string; for
     * JSON text use {@code new Json(text)}. A {@link PayloadMapper} configures Jackson.
     *
     * @throws IllegalArgumentException if Jackson cannot write the value, or would leave out a field that holds data
     */
    public static Json of(Object value) {
        return value instanceof Json json ? json : of(value, Mappers.current());
    }

    /** The same with a mapper for this value alone. */
    public static Json of(Object value, ObjectMapper mapper) {
        if (value instanceof Json json) {
            return json;
        }
        try {
            return value == null ? NULL : new Json(WriteLosses.write(ForeignMappings.addTo(mapper), value));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("cannot be written as JSON: " + value.getClass().getName() + ": " + e.getOriginalMessage(),
                e);
        }
    }

    /**
     * Converts the payload of a message. In a Spring Boot application with the starter, the application's mapper writes the value, and
     * reads it in {@link #as}. Elsewhere this is the same as {@link #of(Object)}.
     */
    public static Json ofPayload(Object value) {
        PayloadCodecs.Codec codec = PayloadCodecs.current();
        if (codec == null || value == null) {
            return of(value);
        }
        return new Json(value instanceof Json json ? json.text : requireJson(codec.write(value)), codec);
    }

    private static String requireJson(String text) {
        requireUnicode(text);
        // only an escape can hide half of a surrogate pair from the check above
        boolean checksStrings = text.contains("\\u");
        int values = 0;
        try (JsonParser parser = PARSERS.createParser(text)) {
            for (JsonToken token = parser.nextToken(); token != null; token = parser.nextToken()) {
                values += parser.getParsingContext().inRoot() ? 1 : 0;
                if (checksStrings && (token == JsonToken.VALUE_STRING || token == JsonToken.FIELD_NAME)) {
                    requireUnicode(parser.getText());
                }
            }
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("not JSON: " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (values != 1) {
            throw new IllegalArgumentException("not one JSON value, but " + values);
        }
        return text.strip();
    }

    private static void requireUnicode(String text) {
        int at = 0;
        while (at < text.length()) {
            int codePoint = text.codePointAt(at);
            at += Character.charCount(codePoint);
            if (codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE) {
                throw new IllegalArgumentException("half of a surrogate pair is not Unicode text");
            }
        }
    }

    /** The JSON text. */
    public String text() {
        return text;
    }

    /** The value as a tree. */
    public JsonNode tree() {
        return as(JsonNode.class, Mappers.TREES);
    }

    /**
     * The value as an object that Jackson reads from it.
     *
     * @throws IllegalArgumentException if Jackson cannot read it as this type
     */
    @SuppressWarnings("unchecked")
    public <T> T as(Class<T> type) {
        return (T) as((Type) type);
    }

    /**
     * The value as an object of a generic type, such as {@code List<Order>}.
     *
     * @throws IllegalArgumentException if Jackson cannot read it as this type
     */
    public Object as(Type type) {
        return codec == null ? read(type, Mappers.current()) : codec.read(text, type);
    }

    /** The value as an object that this mapper reads from it. */
    @SuppressWarnings("unchecked")
    public <T> T as(Class<T> type, ObjectMapper mapper) {
        return (T) read(type, mapper);
    }

    private Object read(Type type, ObjectMapper given) {
        ObjectMapper mapper = ForeignMappings.addTo(given);
        try (JsonParser parser = ReadLosses.parser(mapper, text)) {
            return mapper.readValue(parser, mapper.constructType(type));
        } catch (JsonProcessingException e) {
            throw new IllegalArgumentException("cannot be read as " + type.getTypeName() + ": " + ReadFailure.of(e, text).describe(), e);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The same value without whitespace between its tokens. */
    public Json compact() {
        StringBuilder compact = null;
        boolean inString = false;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean dropped = !inString && (c == ' ' || c == '\n' || c == '\r' || c == '\t');
            if (dropped && compact == null) {
                compact = new StringBuilder(text.length()).append(text, 0, i);
            } else if (!dropped && compact != null) {
                compact.append(c);
            }
            if (inString && c == '\\') {
                i++;
                if (compact != null) {
                    compact.append(text.charAt(i));
                }
            } else if (c == '"') {
                inString = !inString;
            }
        }
        return compact == null ? this : new Json(compact.toString(), codec);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Json json && text.equals(json.text);
    }

    @Override
    public int hashCode() {
        return Objects.hash(text);
    }

    /** The JSON text. */
    @Override
    public String toString() {
        return text;
    }
}
