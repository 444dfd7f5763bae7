package dev.lockstep.testing.relay;

import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/** Intercepts the next commit of a certain kind. Closing releases that commit, or stops waiting for it if it has not arrived. */
public final class AimedCommit implements AutoCloseable {
    private static final long PATIENCE_SECONDS = 60;

    private final Fate fate;
    private final Predicate<String> transaction;
    private final CompletableFuture<String> caught = new CompletableFuture<>();
    private final CompletableFuture<Void> struck = new CompletableFuture<>();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final CompletableFuture<Void> ended = new CompletableFuture<>();

    AimedCommit(Fate fate, Predicate<String> transaction) {
        this.fate = fate;
        this.transaction = transaction;
    }

    public Fate fate() {
        return fate;
    }

    /** Whether such a commit has come. */
    public boolean isCaught() {
        return caught.isDone() && !caught.isCancelled();
    }

    /** The text of the transaction that was caught. */
    public String transaction() {
        return await(caught);
    }

    /** Returns when the commit has come, and it or its answer is waiting or lost. */
    public AimedCommit awaitCaught() {
        await(struck);
        return this;
    }

    /** Lets the commit, its answer or the new connections go on. */
    public AimedCommit release() {
        released.complete(null);
        return this;
    }

    /** Releases it this long after it is caught. */
    public AimedCommit releaseAfter(Duration time) {
        struck.thenRunAsync(this::release, CompletableFuture.delayedExecutor(time.toMillis(), TimeUnit.MILLISECONDS));
        return this;
    }

    /** Waits until the relay holds nothing back, and has nothing more to forward to PostgreSQL. */
    public void awaitEnd() {
        await(ended);
    }

    /** Stops aiming. Returns false if the commit has come already. */
    public boolean spare() {
        return caught.cancel(false);
    }

    @Override
    public void close() {
        caught.cancel(false);
        release();
        if (isCaught()) {
            awaitEnd();
        }
    }

    boolean isOver() {
        return caught.isCancelled() || ended.isDone();
    }

    boolean catches(String text) {
        return !caught.isDone() && transaction.test(text) && caught.complete(text);
    }

    void hold() {
        struck.complete(null);
        released.join();
    }

    void end() {
        struck.complete(null);
        ended.complete(null);
    }

    private static <T> T await(CompletableFuture<T> event) {
        return event.copy().orTimeout(PATIENCE_SECONDS, TimeUnit.SECONDS).join();
    }
}
