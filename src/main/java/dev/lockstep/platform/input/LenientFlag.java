package dev.lockstep.platform.input;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads a boolean parameter that accepts any text. */
@NullMarked
public final class LenientFlag {
    private LenientFlag() {
    }

    /** Text that is no boolean counts as false, with a warning. */
    public static boolean isSet(String name, @Nullable String text) {
        Optional<Boolean> value = Booleans.parse(text);
        if (value.isEmpty() && text != null && !text.isEmpty()) {
            Warnings.add(name + " '" + Warnings.shown(text) + "' is no boolean and counts as false; use true or false");
        }
        return value.orElse(false);
    }
}
