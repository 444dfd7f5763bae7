package dev.lockstep.client.internal.consumer;

import dev.lockstep.internal.AckWindow;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** One unit of a consumer's concurrency. It has one thread and one call at a time. If a call is given up, a new thread takes over. */
@NullMarked
final class Slot {
    final AckWindow window = new AckWindow();
    private final CountDownLatch ended = new CountDownLatch(1);
    private volatile @Nullable Thread thread;
    private volatile @Nullable RunningCall call;
    private volatile boolean isAskedToStop;
    private volatile boolean isInterrupted;

    /** Gives the slot to the current thread. Returns false if the slot has ended. */
    synchronized boolean takeOver() {
        if (ended.getCount() > 0) {
            thread = Thread.currentThread();
        }
        return ended.getCount() > 0;
    }

    /** Returns false if another thread has taken over, and will end the slot instead. */
    synchronized boolean end() {
        if (isOfThisThread()) {
            ended.countDown();
        }
        return isOfThisThread();
    }

    boolean endsWithin(Duration limit) {
        try {
            return ended.await(limit.toNanos(), TimeUnit.NANOSECONDS);
        } catch (InterruptedException e) {
            return false;
        }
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
        Runnable interrupt = () -> Optional.ofNullable(thread).ifPresent(Thread::interrupt);
        call().filter(RunningCall::isFinished).ifPresentOrElse(finished -> finished.interruptCallback(interrupt), interrupt);
    }
}
