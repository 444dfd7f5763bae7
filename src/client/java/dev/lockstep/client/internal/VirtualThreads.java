package dev.lockstep.client.internal;

import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/** An interrupt closes the socket that a virtual thread is reading, and a transaction on that socket can no longer roll back normally. */
@NullMarked
final class VirtualThreads {
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    private VirtualThreads() {
    }

    /** Gives a virtual thread time to read that its statement was cancelled. For other threads it returns at once. */
    static void awaitReturnFromDriver(Thread thread, Duration limit) {
        long start = System.nanoTime();
        while (thread.isVirtual() && isInDriver(thread) && System.nanoTime() - start < limit.toNanos()) {
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private static boolean isInDriver(Thread thread) {
        return Stream.of(thread.getStackTrace()).anyMatch(frame -> frame.getClassName().startsWith("org.postgresql."));
    }
}
