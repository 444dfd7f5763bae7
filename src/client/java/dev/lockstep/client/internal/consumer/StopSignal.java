package dev.lockstep.client.internal.consumer;

import dev.lockstep.internal.CallState;
import org.jspecify.annotations.NullMarked;

/** What a handler can ask about its call, from any thread. */
@NullMarked
final class StopSignal {
    private final CallState state;
    private volatile boolean isLeaseLost;
    private volatile boolean hasToldOfLoss;

    StopSignal(CallState state) {
        this.state = state;
    }

    /** Returns false if that was known. */
    boolean noteLostLease() {
        boolean isNew = !isLeaseLost;
        isLeaseLost = true;
        return isNew;
    }

    /** Unlike {@link #isLeaseLost}, this does not count as telling the handler. */
    boolean hasNotedLoss() {
        return isLeaseLost;
    }

    boolean isStopRequested() {
        return isLeaseLost() || state.isStopRequested();
    }

    boolean isLeaseLost() {
        if (!isLeaseLost) {
            return false;
        }
        hasToldOfLoss = true;
        return true;
    }

    /** Whether the handler has learned of a lost lease, and may have left its job unfinished. */
    boolean hasToldOfLoss() {
        return hasToldOfLoss;
    }
}
