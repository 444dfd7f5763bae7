package dev.lockstep.deadletter;

import dev.lockstep.platform.database.Conditions;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The number that says which error it is, as in {@code HTTP 503}. The column {@code reason} of a dead letter has lost all numbers, so the
 * first such code of its error is put back when it is read.
 */
@NullMarked
final class ReasonCode {
    /** For both Java and PostgreSQL. */
    private static final String BEFORE = "(?:http(?:/[0-9.<n>]+| ?error)?|status|(?:status|error|exit|response)[ _]?code|sqlstate|errno"
        + "|smtp)[ :=\"(]+";
    private static final String NUMBER = "<n>";
    private static final Pattern PLACE = Pattern.compile("(?i)(" + BEFORE + ")" + NUMBER);
    private static final Pattern CODE = Pattern.compile("(?i)(" + BEFORE + ")([0-9]+)\\b");

    /** The code of the dead letter {@code d}, or null. */
    static final String SQL = "substring(left(d.error, 1000) from '(?i)" + BEFORE + "([0-9]+)\\y')";

    /** A reason with its e-mail address still selects that one. */
    private static final String IS = "(d.reason = ? or starts_with(d.reason, ?::text) and " + ReasonAddresses.SQL + " = ?)";

    private ReasonCode() {
    }

    /** The reason that clients see. */
    static String put(String stored, @Nullable String code) {
        return code == null ? stored : PLACE.matcher(stored).replaceFirst(place -> place.group(1) + code);
    }

    /** Adds the condition for a reason that a client names. Only errors with the same stored reason are searched for their code. */
    static void filter(Conditions conditions, String reason) {
        Matcher code = CODE.matcher(reason);
        if (code.find()) {
            String stored = reason.substring(0, code.start(2)) + NUMBER + reason.substring(code.end(2));
            conditions.and("(" + IS + " or " + IS + " and strpos(d.error, ?) > 0 and " + SQL + " = ?)", reason,
                ReasonAddresses.start(reason), reason, stored, ReasonAddresses.start(stored), stored, code.group(2), code.group(2));
        } else {
            conditions.and(IS, reason, ReasonAddresses.start(reason), reason);
        }
    }
}
