package dev.lockstep.platform.input;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads the booleans of queries and settings, in any letter case. */
@NullMarked
public final class Booleans {
    private Booleans() {
    }

    /** Reads true, false, 1 and 0. Returns nothing for other text. */
    public static Optional<Boolean> parse(@Nullable String text) {
        if ("true".equalsIgnoreCase(text) || "1".equals(text)) {
            return Optional.of(true);
        }
        return "false".equalsIgnoreCase(text) || "0".equals(text) ? Optional.of(false) : Optional.empty();
    }

    /** Also reads yes, no, on and off. */
    public static Optional<Boolean> parseWord(@Nullable String text) {
        return switch (String.valueOf(text).toLowerCase(Locale.ROOT)) {
            case "yes", "on" -> Optional.of(true);
            case "no", "off" -> Optional.of(false);
            default -> parse(text);
        };
    }

    /**
     * Reads a parameter. An empty one is absent.
     *
     * @throws Refusal bad_request if it is no boolean
     */
    public static boolean read(String name, @Nullable String text, boolean absent) {
        return text == null || text.isEmpty() ? absent
            : parse(text).orElseThrow(() -> new Refusal(ErrorCode.BAD_REQUEST, name + " must be true or false"));
    }
}
