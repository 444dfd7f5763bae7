package dev.lockstep.jms.broker;

import dev.lockstep.step.Typos;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Reads the durations of Jakarta Messaging. They are milliseconds as in Artemis, unless they have a unit. */
@NullMarked
public final class Milliseconds {
    private static final Pattern WITH_UNIT = Pattern.compile("(\\d{1,12})(ms|s)");
    /** A plain number is the usual form here, so only a small one suggests that its author meant seconds. */
    private static final long SMALLEST_PLAUSIBLE = 100;

    private Milliseconds() {
    }

    /** Throws a {@link NumberFormatException} if the text is not a duration. */
    public static long parse(String setting, String text) {
        Matcher withUnit = WITH_UNIT.matcher(text);
        if (withUnit.matches()) {
            return Long.parseLong(withUnit.group(1)) * (text.endsWith("ms") ? 1 : 1000);
        }
        long millis = Long.parseLong(text);
        if (millis < SMALLEST_PLAUSIBLE) {
            Typos.checkDuration(setting, text);
        }
        return millis;
    }
}
