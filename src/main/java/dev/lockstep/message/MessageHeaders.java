package dev.lockstep.message;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import dev.lockstep.platform.configuration.InputLimits;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Warnings;
import dev.lockstep.platform.json.JsonValue;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The rules for the headers of a message, and the text as which they are stored. */
@NullMarked
public final class MessageHeaders {
    private static final Pattern NAME = Pattern.compile("[a-z0-9._-]{1,64}");
    private static final String RESERVED = "queen-";
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final ObjectReader READER = JSON.readerForMapOf(String.class);

    /** Refuses the headers of a pushed message. A step answers it otherwise than other faults of a message. */
    public static final class Refused extends Refusal {
        private static final long serialVersionUID = 1;

        public Refused(ErrorCode code, String message) {
            super(code, message);
        }
    }

    private MessageHeaders() {
    }

    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    /** Reads and checks the field {@code headers}. The function makes the refusal of what is wrong. */
    public static Map<String, String> parse(@Nullable JsonValue field, Function<String, Refusal> refusal) {
        if (field == null || field.is(JsonValue.Kind.NULL)) {
            return Map.of();
        }
        if (!field.is(JsonValue.Kind.OBJECT)) {
            throw refusal.apply("headers must be an object whose values are strings");
        }
        Map<String, String> headers = new HashMap<>();
        field.fields().forEach((name, value) -> {
            if (!value.is(JsonValue.Kind.STRING)) {
                throw refusal.apply("headers: the value of '" + Warnings.shown(name) + "' must be a string");
            }
            headers.put(name, value.string());
        });
        check(headers, refusal);
        return Collections.unmodifiableMap(headers);
    }

    /** Checks the headers of a Java caller. */
    public static void check(Map<String, String> headers, Function<String, Refusal> refusal) {
        InputLimits limits = InputLimits.current();
        if (headers.size() > limits.headers()) {
            throw refusal.apply("a message has at most " + limits.headers() + " headers, not " + headers.size());
        }
        long bytes = 2;
        for (Map.Entry<String, String> header : headers.entrySet()) {
            String name = header.getKey();
            if (!isName(name) || name.startsWith(RESERVED)) {
                throw refusal.apply("headers: the name '" + Warnings.shown(name) + "' must match " + NAME.pattern()
                    + " and not begin with " + RESERVED);
            }
            if (!StandardCharsets.UTF_8.newEncoder().canEncode(header.getValue())) {
                throw refusal.apply("headers: the value of '" + name + "' holds half of a surrogate pair");
            }
            bytes += 3L + name.length() + header.getValue().getBytes(StandardCharsets.UTF_8).length;
        }
        if (bytes > limits.headerBytes()) {
            throw refusal.apply("the headers of a message have at most " + limits.headerBytes() + " bytes, not " + bytes);
        }
    }

    /** A JSON object, sorted by name; null without headers. */
    public static @Nullable String text(Map<String, String> headers) {
        return headers.isEmpty() ? null : JSON.valueToTree(new TreeMap<>(headers)).toString();
    }

    /** The reverse of {@link #text}. */
    public static Map<String, String> ofText(@Nullable String text) {
        try {
            return text == null ? Map.of() : READER.readValue(text);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("stored headers are no JSON object of strings", e);
        }
    }
}
