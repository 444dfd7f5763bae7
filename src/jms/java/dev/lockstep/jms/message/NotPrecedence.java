package dev.lockstep.jms.message;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Adds parentheses, because Artemis' parser applies {@code NOT} to the first operand, and SQL to the whole comparison. */
@NullMarked
final class NotPrecedence {
    private static final Pattern TOKEN = Pattern.compile(
        "'[^']*+'|\"[^\"]*+\"|/\\*.*?\\*/|\\p{javaJavaIdentifierPart}[-\\p{javaJavaIdentifierPart}]*+|\\S", Pattern.DOTALL);

    /** For each enclosing parenthesis of the selector, the number of added ones that were open before it. */
    private final Deque<Integer> outer = new ArrayDeque<>();
    private int open;
    private boolean startsCondition = true;
    private boolean isInBetween;

    private NotPrecedence() {
    }

    static String asInSql(String selector) {
        NotPrecedence state = new NotPrecedence();
        return TOKEN.matcher(selector).replaceAll(token -> Matcher.quoteReplacement(state.replace(token.group()))) + state.close();
    }

    private String replace(String token) {
        if (token.startsWith("/*")) {
            return token;
        }
        String word = token.toUpperCase(Locale.ROOT);
        if (word.equals("NOT") && startsCondition) {
            open++;
            return token + " (";
        }
        boolean joins = word.equals("OR") || word.equals("AND") && !isInBetween;
        isInBetween = word.equals("BETWEEN") || isInBetween && !word.equals("AND");
        // a colon ends one of Artemis' options, such as convert_string_expressions
        startsCondition = joins || word.equals("(") || word.equals(":");
        String closed = joins || word.equals(")") ? close() : "";
        if (word.equals("(")) {
            outer.push(open);
            open = 0;
        } else if (word.equals(")") && !outer.isEmpty()) {
            open = outer.pop();
        }
        return closed + token;
    }

    private String close() {
        String closing = ")".repeat(open);
        open = 0;
        return closing;
    }
}
