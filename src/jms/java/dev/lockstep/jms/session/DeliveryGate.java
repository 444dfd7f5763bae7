package dev.lockstep.jms.session;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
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

    private final Lock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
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
    boolean enter(MessagePoller consumer, BooleanSupplier hasEnded, Duration wait) throws InterruptedException {
        lock.lock();
        try {
            long left = wait.toNanos();
            while (!started && !hasEnded.getAsBoolean() && left > 0) {
                left = changed.awaitNanos(left);
            }
            return started && !hasEnded.getAsBoolean() && polls.add(new Poll(Thread.currentThread(), consumer));
        } finally {
            lock.unlock();
        }
    }

    void leave(MessagePoller consumer) {
        change(() -> polls.remove(new Poll(Thread.currentThread(), consumer)));
    }

    /** Waits until these consumers have no poll in another thread. */
    void await(Predicate<MessagePoller> consumers) {
        lock.lock();
        try {
            changed.signalAll();
            polls.forEach(poll -> poll.consumer().wake());
            while (polls.stream().anyMatch(poll -> !poll.thread().equals(Thread.currentThread()) && consumers.test(poll.consumer()))) {
                changed.awaitUninterruptibly();
            }
        } finally {
            lock.unlock();
        }
    }

    private void change(Runnable work) {
        lock.lock();
        try {
            work.run();
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }
}
