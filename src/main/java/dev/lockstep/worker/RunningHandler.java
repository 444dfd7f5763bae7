package dev.lockstep.worker;

import dev.lockstep.hold.HeldMessage;
import dev.lockstep.internal.CallState;
import dev.lockstep.internal.LateOutcomes;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A worker, as its slots, its source and its mode see it. */
@NullMarked
interface RunningHandler {
    HandlerPlan plan();

    ApplicationCode application();

    Completer completer();

    BackgroundAcks acks();

    /** Whether it is a message-driven bean, which acks each message by itself unless it has {@code messagesPerAck}. */
    boolean isBean();

    /** Whether it leases runs of short jobs from ordered partitions, and its slots do not wait for the acks of short unordered jobs. */
    boolean speedsUpShortJobs();

    /** The most finished jobs of an ordered partition whose acks are not confirmed. With 1, each job waits for its own. */
    int messagesPerAck();

    PrefetchBuffer buffer();

    LateOutcomes<Disposition> lateFailures();

    /** False once a stop is requested. */
    boolean isStarted();

    /** Whether the grace period of a stop has ended. */
    boolean isAbandoned();

    /** Whether the next message may be taken. */
    boolean isWorking();

    /** Whether it takes no message for a while, although it is working. */
    boolean backsOff();

    /** Whether the messages of a work queue must be handled in order, even after a failure. */
    boolean keepsOrder();

    /** Starts up to this number of idle slots. */
    void wake(int most);

    HandlerLog log();

    /** Prepares a call. {@code hasTransaction} says whether the current thread has the handler's transaction; null in regular mode. */
    HandlerCall call(List<HeldMessage> messages, CallState state, @Nullable BooleanSupplier hasTransaction);
}
