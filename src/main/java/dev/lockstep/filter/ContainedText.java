package dev.lockstep.filter;

import dev.lockstep.filter.MessageFilter.Subject;
import dev.lockstep.step.Json;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Looks for plain text in the payload and the headers of a message, however its sender has escaped or encoded it. */
@NullMarked
public final class ContainedText {
    private static final Pattern ESCAPE = Pattern.compile("\\\\(?:u(\\p{XDigit}{4})|([\"\\\\/bfnrt]))");
    private static final String ESCAPED = "\"\\/bfnrt";
    private static final String MEANT = "\"\\/\b\f\n\r\t";

    private final String text;

    public ContainedText(String text) {
        this.text = text;
    }

    /** Takes a message as {@link Finding#of} does. */
    public Finding in(Subject stored) {
        if (stored.headers().entrySet().stream().anyMatch(header -> header.getKey().contains(text) || isIn(header.getValue()))) {
            return Finding.MATCH;
        }
        String payload = stored.payload();
        if (payload == null) {
            return Finding.UNREADABLE;
        }
        // the console and the export show a payload without white space
        String compact = Json.checked(payload).compact().text();
        return isIn(payload) || !compact.equals(payload) && isIn(compact) ? Finding.MATCH : JmsBodies.read(stored.headers(), payload)
            .map(body -> !body.equals(payload) && isIn(body) ? Finding.MATCH : Finding.NO_MATCH).orElse(Finding.UNREADABLE);
    }

    private boolean isIn(String json) {
        return json.contains(text) || json.indexOf('\\') >= 0 && ESCAPE.matcher(json).replaceAll(ContainedText::unescaped).contains(text);
    }

    private static String unescaped(MatchResult escape) {
        int meant = escape.group(1) == null ? MEANT.charAt(ESCAPED.indexOf(escape.group(2))) : Integer.parseInt(escape.group(1), 16);
        return Matcher.quoteReplacement(Character.toString(meant));
    }
}
