package dev.lockstep.step;

import org.jspecify.annotations.NullMarked;

/**
 * Which steps the server commits together with others. A client sends only those in a call with others. Lockstep's server and libraries
 * use this class; applications need not.
 */
@NullMarked
public final class SmallSteps {
    /** A batch does not make a larger step cheaper. */
    public static final int MAX_PARTS = 40;
    public static final int MAX_CHARACTERS = 65_536;
    /** The most messages that its pop may ask for. */
    public static final int MAX_POPPED = 200;

    private SmallSteps() {
    }

    /** Positions may register groups, and reads of several keys share a size limit, so steps with either get their own transaction. */
    public static boolean hasSmallParts(Step step) {
        int parts = step.operations().size() + step.keys().size() + step.timers().size();
        return parts > 0 && parts <= MAX_PARTS && step.positions().isEmpty()
            && step.keys().stream().allMatch(KeyOperation.SingleKey.class::isInstance);
    }
}
