package dev.lockstep.worker;

import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.WorkQueue;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A worker, as the modes that handle its messages see it. */
@NullMarked
interface RunningHandler {
    HandlerPlan plan();

    WorkQueue queue();

    Stock stock();

    Aftermath aftermath();

    /** Whether the next message may be claimed. */
    boolean isWorking();

    /** Whether running handlers were abandoned, so that their results have no effect. */
    boolean isAbandoned();

    /** @param release releases a lease whose handler is abandoned */
    void addLease(Runnable release);

    void removeLease(Runnable release);

    /** @param hasTransaction whether the current thread has the handler's transaction; null in regular mode */
    HandlerCall call(HeldMessage message, BooleanSupplier leaseLost, @Nullable BooleanSupplier hasTransaction);
}
