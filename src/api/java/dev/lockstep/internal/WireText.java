package dev.lockstep.internal;

import java.util.Map;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Rules for text that leaves the JVM. The JDK silently writes {@code ?} for what it cannot encode, which makes different names equal. */
@NullMarked
public final class WireText {
    private WireText() {
    }

    /** Whether an HTTP header carries these characters unchanged. */
    public static boolean isPrintableAscii(String text) {
        return text.chars().allMatch(c -> c >= ' ' && c <= '~');
    }

    /** Throws an {@link IllegalArgumentException} if the text has half of a surrogate pair. */
    public static String requireUnicode(String text) {
        return replaceLoneSurrogates(text, half -> {
            throw new IllegalArgumentException("half of a surrogate pair is not Unicode text");
        });
    }

    /** For text that only describes something: replaces what the database cannot store with U+FFFD. */
    public static String storable(String text) {
        return replaceLoneSurrogates(text, half -> "\uFFFD").replace('\0', '\uFFFD');
    }

    /** An unmodifiable copy, with U+FFFD for each half of a surrogate pair in a value. Shortening a text can leave such a half. */
    public static Map<String, String> headers(Map<String, String> headers) {
        for (String value : headers.values()) {
            if (hasSurrogate(value)) {
                return headers.entrySet().stream().collect(
                    Collectors.toUnmodifiableMap(Map.Entry::getKey, header -> replaceLoneSurrogates(header.getValue(), half -> "\uFFFD")));
            }
        }
        return Map.copyOf(headers);
    }

    /** Writes each half of a surrogate pair in JSON as an escape, so that the server sees it. */
    public static String encodableJson(String json) {
        return replaceLoneSurrogates(json, half -> "\\u" + Integer.toHexString(half));
    }

    private static String replaceLoneSurrogates(String text, IntFunction<String> replacement) {
        if (!hasSurrogate(text)) {
            return text;
        }
        StringBuilder replaced = new StringBuilder();
        text.codePoints().forEach(c -> replaced.append(isSurrogate(c) ? replacement.apply(c) : Character.toString(c)));
        return replaced.toString();
    }

    private static boolean hasSurrogate(String text) {
        for (int i = 0; i < text.length(); i++) {
            if (isSurrogate(text.charAt(i))) {
                return true;
            }
        }
        return false;
    }

    private static boolean isSurrogate(int codePoint) {
        return codePoint >= Character.MIN_SURROGATE && codePoint <= Character.MAX_SURROGATE;
    }
}
