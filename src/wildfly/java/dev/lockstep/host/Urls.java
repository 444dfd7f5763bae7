package dev.lockstep.host;

import io.undertow.UndertowOptions;
import io.undertow.server.HttpServerExchange;
import io.undertow.util.URLUtils;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HexFormat;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** Decodes the parts of a URL by the rules of a stock listener. */
@NullMarked
final class Urls {
    private static final Pattern UNESCAPED = Pattern.compile("[^\\w.~!$&'()*+,;=:@/?\\[\\]%-]|%(?!\\p{XDigit}{2})");
    private static final String NOT_PLAIN = "%+\"#<>\\^`{|}";
    private static final HexFormat ESCAPES = HexFormat.of().withPrefix("%").withUpperCase();

    private Urls() {}

    /** Whether the listener leaves URLs as they were sent. */
    static boolean areUndecoded(HttpServerExchange exchange) {
        return !exchange.getConnection().getUndertowOptions().get(UndertowOptions.DECODE_URL, true);
    }

    /**
     * Encodes the characters that a stock listener refuses. Otherwise a constraint and a framework might read them differently.
     *
     * @param charset ISO 8859-1 for what a client has sent, because the listener makes a character of each byte
     */
    static String escape(String text, Charset charset) {
        return UNESCAPED.matcher(text).replaceAll(character -> ESCAPES.formatHex(character.group().getBytes(charset)));
    }

    /** Whether there is nothing to decode or to escape, as in most of Lockstep's requests. */
    static boolean isPlain(String sent) {
        for (int i = 0; i < sent.length(); i++) {
            char c = sent.charAt(i);
            if (c <= ' ' || c > '~' || NOT_PLAIN.indexOf(c) >= 0) {
                return false;
            }
        }
        return true;
    }

    static String decodeSentPath(String sent) {
        return decodePath(escape(sent, StandardCharsets.ISO_8859_1));
    }

    /** Slashes and backslashes stay encoded. */
    static String decodePath(String escaped) {
        return URLUtils.decode(escaped, "UTF-8", false, false, new StringBuilder());
    }

    static String decodeParameter(String escaped) {
        return URLUtils.decode(escaped, "UTF-8", true, true, new StringBuilder());
    }

    static Map<String, Deque<String>> decodeQuery(String escaped) {
        Map<String, Deque<String>> parameters = new TreeMap<>();
        Stream.of(escaped.split("&")).filter(pair -> !pair.isEmpty()).map(pair -> pair.split("=", 2)).forEach(pair -> parameters
            .computeIfAbsent(decodeParameter(pair[0]), name -> new ArrayDeque<>()).add(pair.length == 1 ? "" : decodeParameter(pair[1])));
        return parameters;
    }
}
