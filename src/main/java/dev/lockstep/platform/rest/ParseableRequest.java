package dev.lockstep.platform.rest;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.ws.rs.core.HttpHeaders;
import jakarta.ws.rs.core.MediaType;
import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.BitSet;
import java.util.Collections;
import java.util.Enumeration;
import java.util.List;
import java.util.regex.Pattern;

/**
 * An unusual request in a form that every JAX-RS server can parse. Characters that clients should have encoded, such as {@code |}, are
 * encoded; so is a semicolon in the path, after which JAX-RS would cut off the name. Media types do not matter here, since every body is
 * JSON: an {@code Accept} or {@code Content-Type} that the server might fail to parse, or refuse, is hidden.
 */
final class ParseableRequest extends HttpServletRequestWrapper {
    /** The one type that is kept, so that its refusal can name the client's option. */
    static final String BINARY_PUSH = "application/x-queen-push";
    /** Browsers resolve the names . and .. in a path, however they are encoded. With this header they can send $. and $.. instead. */
    private static final String DOTS = "x-lockstep-dots";
    private static final Pattern ESCAPED_DOTS = Pattern.compile("(?<=/)\\$(\\.{1,2})(?=/|$)");
    private static final BitSet PLAIN = new BitSet(128);
    private static final Pattern MEDIA_RANGES;
    private static final int LONGEST_MEDIA_RANGES = 1000;
    private static final char[] HEX = "0123456789ABCDEF".toCharArray();

    static {
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-._~!$&'()*+,=:@/".chars().forEach(PLAIN::set);
        String range = "[\\w+.*-]+/[\\w+.*-]+(;\\s*(q=[01](\\.\\d{1,3})?|(?!q=)\\w+=[\\w.-]+))*";
        MEDIA_RANGES = Pattern.compile(range + "(,\\s*" + range + ")*");
    }

    private final String path;
    private final String query;

    private ParseableRequest(HttpServletRequest request, String path, String query) {
        super(request);
        this.path = path;
        this.query = query;
    }

    /**
     * The request itself if it is a usual one.
     *
     * @throws Refusal if the path or the query cannot be decoded
     */
    static HttpServletRequest of(HttpServletRequest request) {
        String sentPath = request.getRequestURI();
        String sentQuery = request.getQueryString();
        String path = encoded(request.getHeader(DOTS) == null ? sentPath : withDots(sentPath), false);
        String query = encoded(sentQuery, true);
        boolean usual = path == sentPath && query == sentQuery && isUsual(request.getContentType())
            && isHarmless(request.getHeader(HttpHeaders.ACCEPT));
        return usual ? request : new ParseableRequest(request, path, query);
    }

    private static String withDots(String path) {
        return ESCAPED_DOTS.matcher(path).replaceAll(dots -> "%2E".repeat(dots.group(1).length()));
    }

    private static boolean isUsual(String mediaType) {
        return mediaType == null || mediaType.equals(MediaType.APPLICATION_JSON);
    }

    private static boolean isHarmless(String accept) {
        return isUsual(accept) || accept.equals(MediaType.WILDCARD)
            || accept.contains(MediaType.WILDCARD) && accept.length() < LONGEST_MEDIA_RANGES && MEDIA_RANGES.matcher(accept).matches();
    }

    /** The same text, not a copy, if there is nothing to encode. */
    private static String encoded(String text, boolean isQuery) {
        if (text == null) {
            return null;
        }
        boolean plain = true;
        boolean decodable = true;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '%') {
                requireDigits(text, i);
                decodable &= text.charAt(i + 1) < '8';
            } else {
                plain &= isPlain(c, isQuery);
                decodable &= c < 0x80;
            }
        }
        if (!decodable) {
            requireUtf8(text);
        }
        return plain ? text : encode(text, isQuery);
    }

    private static boolean isPlain(char c, boolean isQuery) {
        return PLAIN.get(c) || isQuery && (c == ';' || c == '?');
    }

    private static void requireDigits(String text, int at) {
        if (at + 2 >= text.length() || Character.digit(text.charAt(at + 1), 16) < 0 || Character.digit(text.charAt(at + 2), 16) < 0) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "the path or the query has a % that two hexadecimal digits do not follow");
        }
    }

    private static void requireUtf8(String text) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream(text.length());
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '%') {
                bytes.write(Integer.parseInt(text, i + 1, i + 3, 16));
                i += 2;
            } else {
                // the server has converted each byte to one character
                bytes.write(c);
            }
        }
        try {
            StandardCharsets.UTF_8.newDecoder().decode(ByteBuffer.wrap(bytes.toByteArray()));
        } catch (CharacterCodingException e) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "the path or the query is not UTF-8");
        }
    }

    private static String encode(String text, boolean isQuery) {
        StringBuilder encoded = new StringBuilder(text.length() + 16);
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '%' || isPlain(c, isQuery)) {
                encoded.append(c);
            } else {
                encoded.append('%').append(HEX[c >> 4 & 15]).append(HEX[c & 15]);
            }
        }
        return encoded.toString();
    }

    @Override
    public String getRequestURI() {
        return path;
    }

    @Override
    public StringBuffer getRequestURL() {
        StringBuffer url = super.getRequestURL();
        url.setLength(url.length() - super.getRequestURI().length());
        return url.append(path);
    }

    @Override
    public String getQueryString() {
        return query;
    }

    @Override
    public String getContentType() {
        String sent = super.getContentType();
        return sent == null || sent.equals(BINARY_PUSH) ? sent : MediaType.APPLICATION_JSON;
    }

    @Override
    public String getHeader(String name) {
        if (HttpHeaders.CONTENT_TYPE.equalsIgnoreCase(name)) {
            return getContentType();
        }
        return HttpHeaders.ACCEPT.equalsIgnoreCase(name) ? null : super.getHeader(name);
    }

    @Override
    public Enumeration<String> getHeaders(String name) {
        if (HttpHeaders.CONTENT_TYPE.equalsIgnoreCase(name) || HttpHeaders.ACCEPT.equalsIgnoreCase(name)) {
            String value = getHeader(name);
            return Collections.enumeration(value == null ? List.of() : List.of(value));
        }
        return super.getHeaders(name);
    }
}
