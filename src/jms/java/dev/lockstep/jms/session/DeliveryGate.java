package dev.lockstep.jms.session;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Lets consumers work while their connection is started. A poll is a short wait for a message and its delivery. Stopping and closing end
 * the waits, and wait for the deliveries.
 */
@NullMarked
final class DeliveryGate {
    private record Poll(Thread thread, MessagePoller consumer) {
    }

    private final List<Poll> polls = new ArrayList<>();
    private final Set<Runnable> stopActions = ConcurrentHashMap.newKeySet();
    private volatile boolean started;

    void start() {
        change(() -> started = true);
    }

    boolean isStarted() {
        return started;
    }

    void stop() {
        started = false;
        stopActions.forEach(Runnable::run);
        await(consumer -> !started);
    }

    /** For a consumer that has a message outside a poll. */
    void addStopAction(Runnable action) {
        stopActions.add(action);
    }

    void removeStopAction(Runnable action) {
        stopActions.remove(action);
    }

    /** Begins a poll. False if the connection stays stopped for so long, or the consumer ends. */
    synchronized boolean enter(MessagePoller consumer, BooleanSupplier hasEnded, Duration wait) throws InterruptedException {
        long end = System.nanoTime() + wait.toNanos();
        while (!started && !hasEnded.getAsBoolean() && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        return started && !hasEnded.getAsBoolean() && polls.add(new Poll(Thread.currentThread(), consumer));
    }

    void leave(MessagePoller consumer) {
        change(() -> polls.remove(new Poll(Thread.currentThread(), consumer)));
    }

    /** Waits until these consumers have no poll in another thread. */
    synchronized void await(Predicate<MessagePoller> consumers) {
        notifyAll();
        polls.forEach(poll -> poll.consumer().wake());
        boolean isInterrupted = false;
        while (polls.stream().anyMatch(poll -> !poll.thread().equals(Thread.currentThread()) && consumers.test(poll.consumer()))) {
            try {
                wait();
            } catch (InterruptedException e) {
                isInterrupted = true;
            }
        }
        if (isInterrupted) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized void change(Runnable work) {
        work.run();
        notifyAll();
    }
}
