package dev.lockstep.worker;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.NullMarked;

/** The settlements of a slot in regular mode, one at a time. While the commit of one is awaited, the slot can handle its next message. */
@NullMarked
final class Settlements implements AutoCloseable {
    private final Executor threads;
    private CompletableFuture<?> last = CompletableFuture.completedFuture(true);

    Settlements(Executor threads) {
        this.threads = threads;
    }

    /** @param hasMore whether the slot has something to do meanwhile */
    void run(Runnable settlement, boolean hasMore) {
        Runnable left = settlement;
        try {
            close();
            if (hasMore) {
                last = CompletableFuture.runAsync(settlement, threads);
                left = () -> { };
            }
        } finally {
            left.run();
        }
    }

    /** Waits for the last settlement, and throws what it has thrown. */
    @Override
    public void close() {
        CompletableFuture<?> running = last;
        last = CompletableFuture.completedFuture(true);
        running.join();
    }
}
