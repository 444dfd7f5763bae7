package dev.lockstep.jms.session;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * Lets consumers work while their connection is started. A turn is a short wait for a message and its delivery. Stopping and closing end
 * the waits, and wait for the deliveries.
 */
@NullMarked
final class DeliveryGate {
    private record Turn(Thread thread, Intake consumer) {
    }

    private final List<Turn> turns = new ArrayList<>();
    private volatile boolean started;

    synchronized void start() {
        started = true;
        notifyAll();
    }

    boolean isStarted() {
        return started;
    }

    void stop() {
        started = false;
        await(consumer -> !started);
    }

    /** Begins a turn. False if the connection stays stopped for so long, or the consumer ends. */
    synchronized boolean enter(Intake consumer, BooleanSupplier hasEnded, Duration wait) throws InterruptedException {
        long end = System.nanoTime() + wait.toNanos();
        while (!started && !hasEnded.getAsBoolean() && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        return started && !hasEnded.getAsBoolean() && turns.add(new Turn(Thread.currentThread(), consumer));
    }

    synchronized void leave(Intake consumer) {
        turns.remove(new Turn(Thread.currentThread(), consumer));
        notifyAll();
    }

    /** Waits until these consumers have no turn in another thread. */
    synchronized void await(Predicate<Intake> consumers) {
        boolean interrupted = false;
        notifyAll();
        turns.forEach(turn -> turn.consumer().wake());
        while (turns.stream().anyMatch(turn -> !turn.thread().equals(Thread.currentThread()) && consumers.test(turn.consumer()))) {
            try {
                wait();
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
