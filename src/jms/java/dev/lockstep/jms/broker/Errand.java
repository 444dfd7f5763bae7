package dev.lockstep.jms.broker;

import dev.lockstep.jms.message.Failures;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Calls of Lockstep in a thread of their own. No interrupt of the application ends them halfway, and nobody has to wait for them: an errand
 * is overdue when a call has had no answer for a second, and goes on all the same.
 */
@NullMarked
public final class Errand {
    public static final Duration GRACE = Duration.ofSeconds(1);

    private static final ThreadLocal<Errand> CURRENT = new ThreadLocal<>();
    private static final Executor DAEMONS = threads(true, 5000);
    private static final Executor LASTING = threads(false, 100);

    final CompletableFuture<Boolean> done = new CompletableFuture<>();

    private volatile List<Errand> before;
    private volatile long overdueAt = System.nanoTime() + GRACE.toNanos();

    /** @param before it begins when these have ended */
    Errand(List<Errand> before) {
        this.before = before;
    }

    private static Executor threads(boolean areDaemons, long idleMillis) {
        return new ThreadPoolExecutor(0, Integer.MAX_VALUE, idleMillis, TimeUnit.MILLISECONDS, new SynchronousQueue<>(), task -> {
            Thread thread = new Thread(null, task, "lockstep-jms-errand", 0, false);
            thread.setDaemon(areDaemons);
            thread.setContextClassLoader(Errand.class.getClassLoader());
            return thread;
        });
    }

    /** Notes that this thread begins a call, which the server may hold back for so long. */
    static void expectAnswer(Duration wait) {
        Errand current = CURRENT.get();
        if (current != null) {
            current.overdueAt = System.nanoTime() + wait.plus(GRACE).toNanos();
        }
    }

    /** @param isLasting whether the JVM does not end by itself meanwhile */
    void start(Failures.Action work, boolean isLasting) {
        (isLasting ? LASTING : DAEMONS).execute(() -> {
            CURRENT.set(this);
            try {
                before.forEach(other -> other.done.join());
                expectAnswer(Duration.ZERO);
                before = List.of();
                Provider.attempt(work);
            } finally {
                // an errand that has waited for this one is about to begin
                expectAnswer(Duration.ZERO);
                CURRENT.remove();
                done.complete(true);
            }
        });
    }

    /** Until it is overdue, unless a call is answered. */
    public long nanosLeft() {
        long now = System.nanoTime();
        return Stream.concat(before.stream(), Stream.of(this)).mapToLong(one -> one.overdueAt - now).max().orElseThrow();
    }

    /** Waits while it has time left, also in an interrupted thread. Returns whether it has ended. */
    boolean await(LongSupplier nanosLeft) {
        for (long left = nanosLeft.getAsLong(); left > 0 && !done.isDone(); left = nanosLeft.getAsLong()) {
            done.copy().completeOnTimeout(false, left, TimeUnit.NANOSECONDS).join();
        }
        return done.isDone();
    }
}
