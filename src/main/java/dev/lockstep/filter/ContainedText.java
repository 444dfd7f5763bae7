package dev.lockstep.filter;

import dev.lockstep.filter.MessageFilter.Subject;
import dev.lockstep.message.MessageHeaders;
import java.util.List;
import org.jspecify.annotations.NullMarked;

/**
 * Looks for plain text in the payload and the headers of a message, however its sender has escaped or encoded it. The searches of messages
 * and of dead letters share this rule.
 */
@NullMarked
public final class ContainedText {
    /** How often JSON inside a string is read again. It bounds the passes over a payload. */
    static final int MAX_NESTING = 8;
    private static final String SYNTAX = "\"\\{}[],:";

    private final String text;
    /** People copy pieces of JSON from pages that indent it. Empty if the text has nothing of JSON. */
    private final List<ReadJson> pieces;

    public ContainedText(String text) {
        this.text = text;
        this.pieces = text.chars().anyMatch(one -> SYNTAX.indexOf(one) >= 0)
            ? List.of(new ReadJson(text, false), new ReadJson(text, true)) : List.of();
    }

    /** Takes a message as {@link Finding#of} does. */
    public Finding in(Subject stored) {
        String headers = MessageHeaders.text(stored.headers());
        if (headers != null && isIn(headers, 0)) {
            return Finding.MATCH;
        }
        String payload = stored.payload();
        if (payload == null) {
            return Finding.UNREADABLE;
        }
        return isIn(payload, 0) ? Finding.MATCH : JmsBodies.read(stored.headers(), payload)
            .map(body -> !body.equals(payload) && isIn(body, 0) ? Finding.MATCH : Finding.NO_MATCH).orElse(Finding.UNREADABLE);
    }

    private boolean isIn(String json, int nesting) {
        if (json.contains(text)) {
            return true;
        }
        if (pieces.isEmpty() && json.indexOf('\\') < 0) {
            return false;
        }
        ReadJson read = new ReadJson(json, false);
        return read.contains(text) || pieces.stream().anyMatch(read::contains)
            || (nesting < MAX_NESTING && read.embedded().stream().anyMatch(inner -> isIn(inner, nesting + 1)));
    }
}
