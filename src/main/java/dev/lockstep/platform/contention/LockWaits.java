package dev.lockstep.platform.contention;

import dev.lockstep.platform.cell.ServerWide;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.contention.LockWait.Mode;
import dev.lockstep.platform.metrics.ConnectionPool;
import dev.lockstep.platform.metrics.Metrics;
import jakarta.annotation.Priority;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.BeforeDestroyed;
import jakarta.enterprise.context.Initialized;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import jakarta.interceptor.Interceptor;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Puts calls under the node's limits on waiting for locks. */
@NullMarked
@ServerWide
@ApplicationScoped
public class LockWaits {
    private static final int MAX_CALLS = 1000;
    private static final int SHARE_OF_POOLS = 4;
    private static final int SHARE_FOR_JOINED_CALLS = 2;
    private static final double SHARE_FOR_CALLERS = 7.0 / 8;
    private static final int SHARE_OF_HEAP = 8;
    private static final long TICK_MILLIS = 20;

    @Inject
    private Settings settings;

    @Inject
    private ConnectionPool pool;

    @Inject
    private Metrics metrics;

    /** Created by the first call, because a server that is starting does not report the size of its pool. */
    private volatile @Nullable Waits waits;

    private record Waits(LockWaitQueue queue, JoinedCalls joined) {
    }

    void start(@Observes @Initialized(ApplicationScoped.class) Object started) {
        metrics.gauge("lockstep.lock.waits", "Calls that wait for a lock outside the database",
            () -> waits == null ? 0 : queue().size() + waits().joined().waiting());
    }

    void stop(@Observes @Priority(Interceptor.Priority.APPLICATION) @BeforeDestroyed(ApplicationScoped.class) Object stopping) {
        if (waits != null) {
            queue().close();
        }
    }

    /** For the HTTP request of this thread, until {@link LockWait#detach}. A request that runs again has its state already. */
    public void beginRequest(boolean isGet, String path) {
        if (LockWait.current() == null) {
            new LockWait(queue(), Mode.POSTPONE, isGet, Footprint.ofPath(path)).attach();
        }
    }

    /** The same for a request whose transactions all change these rows, until {@link LockWait#endChange}. */
    public void beginChange(Supplier<Footprint> rows) {
        beginRequest(false, "");
        Objects.requireNonNull(LockWait.current()).beginChange(rows);
    }

    /** Runs a call of Java code that has no transaction. It waits in the caller's thread. */
    public <T> T inCallersThread(Supplier<T> call) {
        return new LockWait(queue(), Mode.BLOCK_CALLER, false, Footprint.UNKNOWN).during(call);
    }

    /** Runs a call that is repeated anyway. Instead of joining the queue, it fails. */
    public <T> T withoutQueueing(Supplier<T> call) {
        return new LockWait(queue(), Mode.FAIL, false, Footprint.UNKNOWN).during(call);
    }

    /**
     * Runs writes inside the transaction of an application ({@link JoinedCalls}).
     *
     * @param mayHoldRows whether that transaction has written rows of Lockstep before
     * @param work is given the {@code lock_timeout} that it has to set, if any
     */
    public <T> T inCallersTransaction(List<Footprint> writes, boolean mayHoldRows, Function<Optional<Duration>, T> work) {
        Set<Object> rows = writes.stream().flatMap(write -> write.rows().stream()).collect(Collectors.toSet());
        return waits().joined().run(rows, mayHoldRows, work);
    }

    private LockWaitQueue queue() {
        return waits().queue();
    }

    private Waits waits() {
        Waits known = waits;
        return known == null ? create() : known;
    }

    private synchronized Waits create() {
        Waits known = waits;
        if (known == null) {
            int connections = pool.use().map(ConnectionPool.Use::max).orElseGet(() -> (int) settings.number(Setting.POOL_MAX));
            int threads = (int) settings.number(Setting.HTTP_THREADS);
            Duration time = Duration.ofMillis(Math.min(LockWait.SESSION_TIMEOUT.toMillis(), settings.number(Setting.STATEMENT_TIMEOUT_MS)));
            LockWaitQueue queue = new LockWaitQueue(new LockWaitQueue.Limits(Math.max(1, Math.min(connections, threads) / SHARE_OF_POOLS),
                MAX_CALLS, threads / SHARE_OF_POOLS, Runtime.getRuntime().maxMemory() / SHARE_OF_HEAP, time),
                System::nanoTime, CompletableFuture.delayedExecutor(TICK_MILLIS, TimeUnit.MILLISECONDS, Runnable::run));
            known = new Waits(queue, new JoinedCalls(Math.max(1, connections / SHARE_FOR_JOINED_CALLS), time,
                callers -> hasRoom(connections, callers, () -> pool.use().map(ConnectionPool.Use::available).orElse(0)), System::nanoTime));
            waits = known;
        }
        return known;
    }

    /** @param reportedFree how many connections are free; 0 if the server does not report it */
    static boolean hasRoom(int connections, int callers, IntSupplier reportedFree) {
        return callers <= connections * SHARE_FOR_CALLERS || reportedFree.getAsInt() >= Math.max(1, connections / SHARE_OF_POOLS);
    }
}
