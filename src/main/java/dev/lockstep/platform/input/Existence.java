package dev.lockstep.platform.input;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** What a call that creates or changes something expects to find. */
@NullMarked
public enum Existence {
    ANY, ABSENT, PRESENT;

    /** @param updateOnly the query parameter of that name */
    public static Existence of(boolean mustBeNew, @Nullable String updateOnly) {
        boolean mustExist = Booleans.read("updateOnly", updateOnly, false);
        if (mustBeNew && mustExist) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "updateOnly cannot be true in a call that may only create");
        }
        return mustExist ? PRESENT : mustBeNew ? ABSENT : ANY;
    }
}
