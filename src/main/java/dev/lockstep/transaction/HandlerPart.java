package dev.lockstep.transaction;

import dev.lockstep.delivery.HeldMessage;
import dev.lockstep.step.KeyOperation.Write;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the step of a handler has beyond that of any caller. Its duplicate pushes are skipped, not refused.
 *
 * @param held a completed message that the transaction holds: its cursor is locked, so the step has no ack to decide for it
 * @param archived a message that is copied to the archive
 * @param earlier writes that were applied while the handler ran, for the history
 * @param detail the first frames of the exception that made the message fail
 */
@NullMarked
public record HandlerPart(@Nullable HeldMessage held, @Nullable HeldMessage archived, List<Write> earlier, @Nullable String detail) {
    /** For keys that a handler reads or writes while it runs. */
    public static final HandlerPart NOTHING = new HandlerPart(null, null, List.of(), null);
}
