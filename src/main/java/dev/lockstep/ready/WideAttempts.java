package dev.lockstep.ready;

import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * The attempts of pops that have taken several partitions out of a {@link ReadinessIndex}. Each may claim only some of them. The others are
 * missing in the index until its transaction has ended, though their messages are free.
 */
@NullMarked
final class WideAttempts {
    /** One that takes longer waits for a lock, and must not hold the threads of other pops. */
    private static final long MAX_WAIT_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final Set<CountDownLatch> open = new HashSet<>();

    synchronized CountDownLatch begin() {
        CountDownLatch attempt = new CountDownLatch(1);
        open.add(attempt);
        return attempt;
    }

    synchronized void end(CountDownLatch attempt) {
        open.remove(attempt);
        attempt.countDown();
    }

    synchronized Set<CountDownLatch> open() {
        return Set.copyOf(open);
    }

    /** Returns whether all have ended in time. */
    static boolean await(Set<CountDownLatch> attempts) {
        long deadline = System.nanoTime() + MAX_WAIT_NANOS;
        try {
            for (CountDownLatch attempt : attempts) {
                if (!attempt.await(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                    return false;
                }
            }
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }
}
