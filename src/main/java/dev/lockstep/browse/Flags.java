package dev.lockstep.browse;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Booleans;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Reads query parameters that ask for more. */
@NullMarked
final class Flags {
    private Flags() {
    }

    /** False if the parameter is absent. */
    static boolean isSet(String parameter, @Nullable String text) {
        return text != null && !text.isEmpty()
            && Booleans.parse(text).orElseThrow(() -> new Refusal(ErrorCode.BAD_REQUEST, parameter + " must be true or false"));
    }
}
