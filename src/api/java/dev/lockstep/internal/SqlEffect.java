package dev.lockstep.internal;

import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/**
 * What a handler's SQL means for a shared transaction. The text is not parsed: a false match only costs speed.
 *
 * @deprecated only the libraries of 1.2.0 use it
 */
@Deprecated(since = "1.4.0")
@NullMarked
public enum SqlEffect {
    NONE,
    /** A savepoint, or a call of one of Lockstep's functions. The pushes made before it must have been sent. */
    DEPENDS_ON_PUSHES,
    /** It may leave something behind that only a commit removes, such as a setting, a cursor or a temporary table. */
    LEAVES_STATE;

    private static final Pattern FIRST_WORD =
        Pattern.compile("(?:set|reset|declare|create|alter|do|lock|notify|execute|explain|begin|start|commit|end|load)\\b");
    private static final List<String> SUSPECT_NAMES =
        List.of(("set_config|pg_notify|pg_settings|u&\"|" + StoredCode.RUNS_QUERY).split("\\|"));
    private static final Pattern TEMPORARY = Pattern.compile("pg_temp|(?:into|local|global|\\*/|--.*)\\s*\\btemp(?:orary)?\\b");
    private static final Pattern SHOW = Pattern.compile("show\\b");
    private static final Pattern FUNCTION = Pattern.compile("\\b(?:push|ack|set_timer|cancel_timer)\"?\\s*\\(");

    public static SqlEffect of(String sql) {
        String text = sql.toLowerCase(Locale.ROOT);
        // this runs for each statement, and contains is much cheaper than find
        if (hasStatement(text, FIRST_WORD) || SUSPECT_NAMES.stream().anyMatch(text::contains)
                || text.contains("temp") && TEMPORARY.matcher(text).find()) {
            return LEAVES_STATE;
        }
        boolean mayCall = text.contains("push") || text.contains("ack") || text.contains("_timer");
        return text.contains("savepoint") || text.contains("rollback") || mayCall && FUNCTION.matcher(text).find() ? DEPENDS_ON_PUSHES
            : NONE;
    }

    /** Whether the SQL asks for the value of a setting. */
    public static boolean readsSettings(String sql) {
        String text = sql.toLowerCase(Locale.ROOT);
        return text.contains("current_setting") || hasStatement(text, SHOW);
    }

    /** Looks behind every semicolon, even one in a literal or a comment. */
    private static boolean hasStatement(String text, Pattern firstWord) {
        Matcher word = firstWord.matcher(text);
        int start = 0;
        do {
            if (word.region(skipComments(text, start), text.length()).lookingAt()) {
                return true;
            }
            start = text.indexOf(';', start) + 1;
        } while (start > 0);
        return false;
    }

    /** Skips white space too. PostgreSQL's block comments nest. */
    private static int skipComments(String text, int start) {
        int depth = 0;
        boolean isInLineComment = false;
        int at = start;
        while (at < text.length()) {
            char next = text.charAt(at);
            if (isInLineComment || depth == 0 && text.startsWith("--", at)) {
                isInLineComment = next != '\n' && next != '\r';
            } else if (text.startsWith("/*", at) || depth > 0 && text.startsWith("*/", at)) {
                depth += next == '/' ? 1 : -1;
                at++;
            } else if (depth == 0 && !Character.isWhitespace(next)) {
                break;
            }
            at++;
        }
        return at;
    }
}
