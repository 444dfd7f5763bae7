package dev.lockstep.client;

import dev.lockstep.internal.CallState;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import org.jspecify.annotations.NullMarked;

/** What a handler can ask about its call, from any thread. */
@NullMarked
final class StopSignal {
    /** A handler's context is a record whose components are fixed, so it cannot hold its signal. */
    private static final Map<Record, StopSignal> OF_CONTEXT = new WeakHashMap<>();

    private final CallState state;
    private volatile boolean isLeaseLost;
    private volatile boolean hasToldOfLoss;

    StopSignal(CallState state) {
        this.state = state;
    }

    /** Empty for a context that no consumer has made. */
    static Optional<StopSignal> of(Record context) {
        synchronized (OF_CONTEXT) {
            return Optional.ofNullable(OF_CONTEXT.get(context));
        }
    }

    void offerTo(Record context) {
        synchronized (OF_CONTEXT) {
            // put would keep the equal key of an earlier call, and lose the entry with it
            OF_CONTEXT.remove(context);
            OF_CONTEXT.put(context, this);
        }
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
