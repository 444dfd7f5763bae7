package dev.lockstep.deadletter;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.UnsetFilters;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Checks the text of the filters {@code errorContains} and {@code payloadContains}. */
@NullMarked
final class SoughtText {
    private SoughtText() {
    }

    /** Every text contains the empty text, and the driver would send half a surrogate pair as a question mark. */
    static void check(String filter, @Nullable String text) {
        if (text == null) {
            return;
        }
        UnsetFilters.refuseEmpty(filter, text);
        if (text.indexOf('\0') >= 0 || !StandardCharsets.UTF_8.newEncoder().canEncode(text)) {
            throw new Refusal(ErrorCode.BAD_REQUEST, filter + " must be valid Unicode without a NUL");
        }
    }
}
