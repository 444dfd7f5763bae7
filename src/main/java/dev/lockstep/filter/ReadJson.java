package dev.lockstep.filter;

import java.util.ArrayList;
import java.util.BitSet;
import java.util.HexFormat;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/** JSON, or a piece of it, as a consumer reads it: without escapes, and without the white space between its tokens. */
@NullMarked
final class ReadJson {
    private static final String ESCAPED = "\"\\/bfnrt";
    private static final String MEANT = "\"\\/\b\f\n\r\t";
    private static final int UNICODE_ESCAPE = 6;

    private final String text;
    /** The places in the text that follow an opening quote, up to the closing one. */
    private final BitSet inString = new BitSet();
    private final boolean startsInString;
    private final List<String> embedded = new ArrayList<>();

    /** @param startsInString true for a piece that begins in the middle of a string */
    ReadJson(String json, boolean startsInString) {
        this.startsInString = startsInString;
        StringBuilder read = new StringBuilder(json.length());
        boolean isInString = startsInString;
        int start = 0;
        int at = 0;
        while (at < json.length()) {
            char next = json.charAt(at);
            if (isInString && next == '\\') {
                at += unescape(json, at, read);
                continue;
            }
            if (next == '"') {
                if (isInString) {
                    inString.set(start, read.length() + 1);
                    keepIfJson(read, start);
                }
                isInString = !isInString;
                start = read.length() + 1;
            }
            if (isInString || next > ' ') {
                read.append(next);
            }
            at++;
        }
        text = read.toString();
    }

    /** Appends what the backslash at a place stands for, and returns the length of its escape. */
    private static int unescape(String json, int at, StringBuilder read) {
        int simple = at + 1 < json.length() ? ESCAPED.indexOf(json.charAt(at + 1)) : -1;
        if (simple >= 0) {
            read.append(MEANT.charAt(simple));
            return 2;
        }
        int end = at + UNICODE_ESCAPE;
        if (end <= json.length() && json.charAt(at + 1) == 'u' && json.substring(at + 2, end).chars().allMatch(HexFormat::isHexDigit)) {
            read.append((char) HexFormat.fromHexDigits(json, at + 2, end));
            return UNICODE_ESCAPE;
        }
        read.append('\\');
        return 1;
    }

    private void keepIfJson(StringBuilder read, int start) {
        int first = start;
        while (first < read.length() && read.charAt(first) <= ' ') {
            first++;
        }
        if (first < read.length() && "{[\"".indexOf(read.charAt(first)) >= 0) {
            embedded.add(read.substring(first));
        }
    }

    boolean contains(String plain) {
        return text.contains(plain);
    }

    /** Whether a piece occurs where it is read in the same way: white space counts inside a string, and only there. */
    boolean contains(ReadJson piece) {
        int at = piece.text.isEmpty() ? -1 : text.indexOf(piece.text);
        while (at >= 0 && inString.get(at) != piece.startsInString) {
            at = text.indexOf(piece.text, at + 1);
        }
        return at >= 0;
    }

    /** The strings that begin as JSON does, and that a consumer would parse again. */
    List<String> embedded() {
        return embedded;
    }
}
