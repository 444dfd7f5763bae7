package dev.lockstep.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** The threads that call a consumer's handler. This class starts and stops them, and replaces one whose call has timed out. */
@NullMarked
final class HandlerThreads {
    /** After an interrupted stop, the time that finished calls get for their commit or ack, and the others for their rollback. */
    private static final long SETTLING_MILLIS = 500;

    /** What the threads do. */
    interface Work {
        /** Handles messages until the consumer stops, or another thread takes the slot over. */
        void loop(Slot slot);

        /** Finishes the assignment of a call that has timed out. */
        void resume(Assignment assignment, Supplier<JsonNode> rest);
    }

    private final ConsumerContext context;
    private final PrefetchBuffer buffer;
    private final ThreadFactory factory;
    private final Work work;
    private final List<Slot> slots;
    private final CountDownLatch ended;
    private boolean wasBlocked;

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
            if (slot.isOfThisThread()) {
                ended.countDown();
            } else {
                context.timedOutCalls().decrementAndGet();
                buffer.checkDemand();
            }
        }
    }

    /** Looks at each running call once. */
    void watch(@Nullable Duration timeout, boolean isTransactional) {
        warnIfBlocked();
        for (Slot slot : slots) {
            slot.call().ifPresent(call -> {
                if (timeout != null) {
                    call.replaceIfOverdue(timeout, () -> factory.newThread(() -> succeed(slot, call, timeout)).start());
                }
                if (!isTransactional) {
                    call.stopIfLeaseIsLost();
                }
                call.reportIfSlow();
            });
        }
    }

    private void warnIfBlocked() {
        Optional<Exception> failure = failure();
        if (failure.isPresent() && !wasBlocked) {
            ConsumerContext.LOG.log(Level.WARNING, "Queue " + context.subscription().queue() + ": " + failure.get().getMessage());
        }
        wasBlocked = failure.isPresent();
    }

    /** Present while the consumer takes no messages because of calls that have timed out. */
    Optional<Exception> failure() {
        return context.hasTooManyTimedOutCalls() ? Optional.of(new IllegalStateException(ConsumerContext.MAX_TIMED_OUT_CALLS
            + " calls have timed out and are still running, so the consumer takes no messages until one returns")) : Optional.empty();
    }

    private void succeed(Slot slot, RunningCall call, Duration timeout) {
        Optional<Supplier<JsonNode>> rest = call.timeOut(timeout, () -> {
            context.timedOutCalls().incrementAndGet();
            slot.takeOver();
        });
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

    /** Waits for their end. If this thread is interrupted, it interrupts their calls, goes on waiting, and returns true. */
    boolean awaitTermination() {
        if (hasEndedWithin(Long.MAX_VALUE)) {
            return false;
        }
        List<Slot> settling = slots.stream().filter(slot -> !slot.interruptCall()).toList();
        for (long millis = SETTLING_MILLIS; !hasEndedWithin(millis); millis = Long.MAX_VALUE) {
            settling.forEach(Slot::interruptThread);
            slots.forEach(slot -> slot.call().filter(RunningCall::isAbandoned).ifPresent(RunningCall::disconnect));
        }
        return true;
    }

    private boolean hasEndedWithin(long millis) {
        try {
            return awaitEnd(millis);
        } catch (InterruptedException e) {
            return false;
        }
    }
}
