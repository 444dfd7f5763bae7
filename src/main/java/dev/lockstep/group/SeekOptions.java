package dev.lockstep.group;

import static dev.lockstep.platform.error.Refusal.require;

import dev.lockstep.platform.json.JsonValue;
import org.jspecify.annotations.NullMarked;

/**
 * What binds a seek to the count that somebody has confirmed.
 *
 * @param dryRun whether to count only
 * @param onlyForward whether messages from the target on stay as they are, so that none that is settled comes again
 * @param maxSkipped the seek is refused if it would skip more
 */
@NullMarked
public record SeekOptions(boolean dryRun, boolean onlyForward, long maxSkipped) {
    static final SeekOptions NONE = new SeekOptions(false, false, Long.MAX_VALUE);

    /** Reads them from the object of a request. */
    static SeekOptions of(JsonValue body) {
        JsonValue most = body.field("maxSkipped");
        require(most == null || (most.isLong() && most.asLong() >= 0), "maxSkipped must be an integer of at least 0");
        return new SeekOptions(flag(body, "dryRun"), flag(body, "onlyForward"), most == null ? Long.MAX_VALUE : most.asLong());
    }

    private static boolean flag(JsonValue body, String name) {
        JsonValue flag = body.field(name);
        require(flag == null || flag.isBoolean(), name + " must be true or false");
        return flag != null && flag.is(JsonValue.Kind.TRUE);
    }
}
