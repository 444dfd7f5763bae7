package dev.lockstep.client.internal.consumer;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The threads that call a consumer's handler. This class starts and stops them, and replaces one whose call is given up. */
@NullMarked
final class HandlerThreads {
    /** After an interrupted stop, finished calls get this long for their commit or ack. */
    private static final Duration SETTLING_TIME = Duration.ofMillis(500);
    /** After this time, an interrupted stop no longer waits for a thread. */
    private static final Duration RETURN_TIME = Duration.ofSeconds(3);

    /** What the threads do. */
    interface Work {
        /** Handles messages until the consumer stops, or another thread takes the slot over. */
        void loop(Slot slot);

        /** Finishes the assignment of a call that has timed out. */
        void resume(Assignment assignment, Runnable rest);
    }

    private final ConsumerContext context;
    private final PrefetchBuffer buffer;
    private final ThreadFactory factory;
    private final Work work;
    private final List<Slot> slots;
    private final CountDownLatch ended;

    HandlerThreads(ConsumerContext context, PrefetchBuffer buffer, ThreadFactory factory, Work work) {
        this.context = context;
        this.buffer = buffer;
        this.factory = factory;
        this.work = work;
        this.slots = Stream.generate(Slot::new).limit(context.subscription().concurrency()).toList();
        this.ended = new CountDownLatch(slots.size());
    }

    void start() {
        slots.forEach(slot -> factory.newThread(() -> {
            slot.takeOver();
            run(slot);
        }).start());
    }

    private void run(Slot slot) {
        try {
            work.loop(slot);
        } finally {
            if (slot.end()) {
                ended.countDown();
            } else {
                context.timedOutCalls().remove();
                buffer.checkDemand();
            }
        }
    }

    /** Looks at each running call once. */
    void watch(@Nullable Duration timeout) {
        context.timedOutCalls().newWarning(System.nanoTime())
            .ifPresent(text -> ConsumerContext.LOG.log(Level.WARNING, "Queue " + context.subscription().queue() + ": " + text));
        for (Slot slot : slots) {
            slot.call().ifPresent(call -> {
                if (timeout != null) {
                    call.replaceIfOverdue(timeout, () -> factory.newThread(() -> succeed(slot, call, timeout)).start());
                }
                if (context.isTransactional()) {
                    call.releaseOthersIfStuck(timeout);
                } else {
                    call.stopIfLeaseIsLost();
                    call.endRunIfLong();
                }
                call.reportIfSlow();
            });
        }
    }

    /** Returns false if the slot has ended. */
    private boolean replaceThread(Slot slot) {
        boolean isReplaced = slot.takeOver();
        if (isReplaced) {
            context.timedOutCalls().add();
        }
        return isReplaced;
    }

    private void succeed(Slot slot, RunningCall call, Duration timeout) {
        Optional<Runnable> rest = call.timeOut(timeout, () -> replaceThread(slot));
        if (rest.isPresent()) {
            try {
                work.resume(call.assignment(), rest.get());
            } finally {
                run(slot);
            }
        }
    }

    Duration ageOfOldestCall() {
        return slots.stream().map(Slot::call).flatMap(Optional::stream).map(RunningCall::age).max(Comparator.naturalOrder())
            .orElse(Duration.ZERO);
    }

    void askToStop() {
        slots.forEach(Slot::askToStop);
    }

    /** Returns whether all threads have ended, apart from those that were replaced. */
    boolean awaitEnd(long millis) throws InterruptedException {
        return ended.await(millis, TimeUnit.MILLISECONDS);
    }

    /** Waits for their end. If this thread is interrupted, it gives their calls up, and returns true. */
    boolean awaitTermination() {
        boolean isInterrupted = false;
        while (true) {
            try {
                if (awaitEnd(Long.MAX_VALUE)) {
                    return isInterrupted;
                }
            } catch (InterruptedException e) {
                if (!isInterrupted) {
                    // side by side, because cancelling a statement may take long. The application's factory may have stopped
                    slots.stream().filter(slot -> !slot.endsWithin(Duration.ZERO))
                        .forEach(slot -> new Thread(() -> giveUp(slot), "lockstep-stop-of-" + context.subscription().queue()).start());
                }
                isInterrupted = true;
            }
        }
    }

    /** If the slot's thread does not return, this one succeeds it as after a timeout. Its loop releases the messages, and ends. */
    private void giveUp(Slot slot) {
        long interruptedAt = System.nanoTime();
        try {
            if (slot.interruptCall()) {
                interruptedAt = System.nanoTime();
            } else if (!slot.endsWithin(SETTLING_TIME)) {
                slot.interruptThread();
            }
            slot.call().ifPresent(RunningCall::awaitRollbacks);
        } finally {
            if (!slot.endsWithin(RETURN_TIME.minusNanos(System.nanoTime() - interruptedAt)) && replaceThread(slot)) {
                run(slot);
            }
        }
    }
}
