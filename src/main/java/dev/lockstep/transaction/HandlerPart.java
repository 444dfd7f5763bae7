package dev.lockstep.transaction;

import dev.lockstep.hold.HeldMessage;
import dev.lockstep.step.KeyOperation.Write;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What the step of a handler has beyond that of any caller. Its duplicate pushes are skipped, not refused.
 *
 * @param held completed messages of a transactional handler, for which the step has no ack to decide
 * @param archived messages that are copied to the archive
 * @param earlier writes that were applied while the handler ran, for the history
 * @param detail the first frames of the exception that made the message fail
 */
@NullMarked
public record HandlerPart(List<HeldMessage> held, List<HeldMessage> archived, List<Write> earlier, @Nullable String detail) {
    /** For keys that a handler reads or writes while it runs. */
    public static final HandlerPart NOTHING = new HandlerPart(List.of(), List.of(), List.of(), null);
}
