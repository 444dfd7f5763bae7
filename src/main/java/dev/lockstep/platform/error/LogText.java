package dev.lockstep.platform.error;

import java.util.regex.Pattern;
import org.jspecify.annotations.NullMarked;

/** Keeps text that users chose on one line, so that a name cannot pass for an entry of the log. */
@NullMarked
public final class LogText {
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\p{Zl}\\p{Zp}]");

    private LogText() {
    }

    /** The text with escapes for line breaks and other control characters. */
    public static String of(String text) {
        return CONTROL.matcher(text).replaceAll(found -> switch (found.group()) {
            case "\n" -> "\\\\n";
            case "\r" -> "\\\\r";
            default -> "\\\\u%04x".formatted((int) found.group().charAt(0));
        });
    }
}
