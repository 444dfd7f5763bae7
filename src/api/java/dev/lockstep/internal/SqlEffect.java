package dev.lockstep.internal;

import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** What a handler's SQL means for a shared transaction. The text is not parsed: a false match only costs speed. */
@NullMarked
public enum SqlEffect {
    NONE,
    /** A savepoint, or a call of one of Lockstep's functions. The pushes made before it must have been sent. */
    DEPENDS_ON_PUSHES,
    /** It may leave something behind that only a commit removes, such as a setting, a cursor or a temporary table. */
    LEAVES_STATE;

    /** A regular expression of PostgreSQL for the source of such a function. The source of one in C is its name. */
    public static final String SOURCE_THAT_LEAVES_STATE =
        "set_config|^set_|set[[:space:]]+(local|role|transaction)|(create|local|global)[[:space:]]+temp|pg_temp[.]";

    private static final Pattern FIRST_WORD =
        Pattern.compile("(?s)(?:\\s++|--[^\\n]*+|/\\*.*?\\*/)*+"
            + "(?:set|reset|declare|create|do|lock|notify|execute|begin|start|commit|end|load)\\b");
    private static final Pattern TEMPORARY = Pattern.compile("pg_temp|into\\s+(?:local\\s+|global\\s+)?temp(?:orary)?\\s");
    private static final Pattern FUNCTION = Pattern.compile("\\b(?:push|ack|set_timer|cancel_timer)\"?\\s*\\(");

    public static SqlEffect of(String sql) {
        String text = sql.toLowerCase(Locale.ROOT);
        for (String statement : text.split(";", -1)) {
            if (FIRST_WORD.matcher(statement).lookingAt()) {
                return LEAVES_STATE;
            }
        }
        // this runs for each statement, and contains is much cheaper than find
        if (text.contains("set_config") || text.contains("pg_notify") || text.contains("pg_settings")
                || text.contains("temp") && TEMPORARY.matcher(text).find()) {
            return LEAVES_STATE;
        }
        boolean mayCall = text.contains("push") || text.contains("ack") || text.contains("_timer");
        return text.contains("savepoint") || text.contains("rollback") || mayCall && FUNCTION.matcher(text).find() ? DEPENDS_ON_PUSHES
            : NONE;
    }
}
