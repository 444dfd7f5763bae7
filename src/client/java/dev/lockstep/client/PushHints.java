package dev.lockstep.client;

import dev.lockstep.client.internal.FailedCalls;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * For frameworks: tells a node of a push in SQL that follows a quiet period, so that the message need not wait for the node's next poll.
 * Polling finds every push anyway, so a hint is never repeated, and its failure is ignored.
 */
@NullMarked
public final class PushHints {
    /** After a push, nodes poll quickly for longer than this. */
    static final long QUIET = TimeUnit.MILLISECONDS.toNanos(400);

    private final Calls calls;
    private final boolean isAddressKnown;
    private final LongSupplier clock;
    private final ThreadFactory threads;
    private final AtomicLong committedAt;
    private volatile boolean isRefused;
    private volatile @Nullable Thread sender;

    PushHints(Calls calls, boolean isAddressKnown, LongSupplier clock, ThreadFactory threads) {
        this.calls = calls;
        this.isAddressKnown = isAddressKnown;
        this.clock = clock;
        this.threads = threads;
        this.committedAt = new AtomicLong(clock.getAsLong() - QUIET);
    }

    /**
     * Creates hints for the servers of a client. Returns empty for a test double, and calls none of its methods.
     *
     * @param isAddressKnown false if the client's address may be a mere default. Then hints begin once another call has succeeded
     */
    public static Optional<PushHints> of(RemoteLockstep client, boolean isAddressKnown) {
        return Optional.ofNullable(client instanceof LockstepClient real ? real.calls : null)
            .map(calls -> new PushHints(calls, isAddressKnown, System::nanoTime, PushHints::newThread));
    }

    /** Each hint gets a new thread, because hints are rare and a client has no {@code close} that could end a pool. */
    static Thread newThread(Runnable hint) {
        Thread thread = Thread.ofPlatform().name("lockstep-hint").daemon().inheritInheritableThreadLocals(false).unstarted(hint);
        // for the application's supplier of tokens
        thread.setContextClassLoader(Thread.currentThread().getContextClassLoader());
        return thread;
    }

    /** Call this after the commit of a transaction that has pushed. It does not wait for the server. */
    public void afterCommit() {
        long now = clock.getAsLong();
        boolean wasQuiet = now - committedAt.getAndSet(now) >= QUIET;
        Thread last = sender;
        if (wasQuiet && !isRefused && (isAddressKnown || calls.hasSucceeded()) && (last == null || !last.isAlive())) {
            Thread next = threads.newThread(this::send);
            sender = next;
            next.start();
        }
    }

    private void send() {
        try {
            if (FailedCalls.isDenied(calls.aside().post("/api/v1/intake/hint", "", Map.of()).statusCode())) {
                isRefused = true;
            }
        } catch (IOException | RuntimeException ignored) {
            // the application's supplier of tokens may throw too
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
