package dev.lockstep.client;

import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One unit of a consumer's concurrency. It has one thread and one call at a time. After a timeout, a new thread takes it over. */
@NullMarked
final class Slot {
    private volatile @Nullable Thread thread;
    private volatile @Nullable RunningCall call;
    private volatile boolean isAskedToStop;
    private volatile boolean isInterrupted;

    void takeOver() {
        thread = Thread.currentThread();
    }

    boolean isOfThisThread() {
        return Thread.currentThread().equals(thread);
    }

    /** Registers the call before it reads the flags, so a concurrent stop cannot miss it. */
    RunningCall begin(RunningCall next) {
        call = next;
        if (isInterrupted) {
            next.interrupt();
        } else if (isAskedToStop) {
            next.askToStop();
        }
        return next;
    }

    /** Empty between two calls. */
    Optional<RunningCall> call() {
        return Optional.ofNullable(call).filter(RunningCall::isOpen);
    }

    void askToStop() {
        isAskedToStop = true;
        call().ifPresent(RunningCall::askToStop);
    }

    /** Abandons the running call and all later ones. Returns whether one was running. */
    boolean interruptCall() {
        isInterrupted = true;
        return call().map(RunningCall::interrupt).orElse(false);
    }

    void interruptThread() {
        Optional.ofNullable(thread).ifPresent(Thread::interrupt);
    }
}
