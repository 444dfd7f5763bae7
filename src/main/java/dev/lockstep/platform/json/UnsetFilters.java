package dev.lockstep.platform.json;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Destructive;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Refuses a filter of a {@link Destructive} call that is null or empty. Without it, the call would reach further. */
@NullMarked
public final class UnsetFilters {
    private UnsetFilters() {
    }

    /** Checks fields of a body that is an object. */
    public static void refuse(JsonValue body, String... filters) {
        refuseNull(body, filters);
        for (String filter : filters) {
            JsonValue value = body.field(filter);
            refuseEmpty(filter, value == null ? null : value.stringOrNull());
        }
    }

    /** The same for fields whose empty text has a meaning, or a refusal, of its own. */
    public static void refuseNull(JsonValue body, String... filters) {
        for (String filter : filters) {
            JsonValue value = body.field(filter);
            if (value != null && value.is(JsonValue.Kind.NULL)) {
                throw refusal(filter, "null");
            }
        }
    }

    /** Checks the text of a parameter, which is null if it is absent. */
    public static void refuseEmpty(String filter, @Nullable String text) {
        if ("".equals(text)) {
            throw refusal(filter, "empty");
        }
    }

    private static Refusal refusal(String filter, String what) {
        return new Refusal(ErrorCode.BAD_REQUEST, filter + " must not be " + what + "; leave out what you do not filter by");
    }
}
