package dev.lockstep.jms.broker;

import dev.lockstep.jms.message.Failures;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;

/**
 * Calls Lockstep in a separate thread, so that an interrupt of the application cannot abort a call halfway. A task is overdue when a call
 * has had no response for a second. Callers then stop waiting for it, but it keeps running.
 */
@NullMarked
public final class BackgroundTask {
    public static final Duration GRACE = Duration.ofSeconds(1);

    private static final ScopedValue<BackgroundTask> CURRENT = ScopedValue.newInstance();
    private static final Executor DAEMONS = threads(true, 5000);
    private static final Executor NON_DAEMONS = threads(false, 100);

    final CompletableFuture<Boolean> done = new CompletableFuture<>();

    private volatile List<BackgroundTask> before;
    private volatile long overdueAt = System.nanoTime() + GRACE.toNanos();
    private volatile boolean isLeftBehind;
    /** The start of the task's last call, if that call began after {@link #leaveBehind}. */
    private OptionalLong lateCallAt = OptionalLong.empty();
    private volatile long nanosOfLateCall;

    /** Creates a task that starts when the given tasks have ended. */
    BackgroundTask(List<BackgroundTask> before) {
        this.before = before;
    }

    private static Executor threads(boolean areDaemons, long idleMillis) {
        return new ThreadPoolExecutor(0, Integer.MAX_VALUE, idleMillis, TimeUnit.MILLISECONDS, new SynchronousQueue<>(), task -> {
            Thread thread = Thread.ofPlatform().name("lockstep-jms-task").daemon(areDaemons).inheritInheritableThreadLocals(false)
                .unstarted(task);
            thread.setContextClassLoader(BackgroundTask.class.getClassLoader());
            return thread;
        });
    }

    /** Records that this thread begins a call, which the server may hold for this long as a long poll. */
    static void expectAnswer(Duration wait) {
        if (CURRENT.isBound()) {
            BackgroundTask current = CURRENT.get();
            current.overdueAt = System.nanoTime() + wait.plus(GRACE).toNanos();
            if (current.isLeftBehind) {
                current.lateCallAt = OptionalLong.of(System.nanoTime());
            }
        }
    }

    /** A non-daemon task keeps the JVM from exiting while it runs. */
    void start(Failures.Action work, boolean isNonDaemon) {
        (isNonDaemon ? NON_DAEMONS : DAEMONS).execute(() -> ScopedValue.where(CURRENT, this).run(() -> {
            try {
                before.forEach(other -> other.done.join());
                expectAnswer(Duration.ZERO);
                before = List.of();
                lateCallAt = OptionalLong.empty();
                Provider.attempt(work);
            } finally {
                lateCallAt.ifPresent(since -> nanosOfLateCall = System.nanoTime() - since);
                // a task that has waited for this one is about to begin
                expectAnswer(Duration.ZERO);
                done.complete(true);
            }
        }));
    }

    /** Notes that a {@code close} has stopped waiting for this task. */
    void leaveBehind() {
        isLeftBehind = true;
    }

    /** How long its last call took, if that began after {@link #leaveBehind}. Zero until it has ended. */
    long nanosOfLateCall() {
        return nanosOfLateCall;
    }

    /** The time until the task is overdue. Each new call extends it. */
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
