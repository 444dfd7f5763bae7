package dev.lockstep.bench;

import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.jspecify.annotations.NullMarked;

/** Threads that each repeat a round until they are closed. */
@NullMarked
final class Loops implements AutoCloseable {
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final List<Future<?>> running;

    Loops(List<Runnable> rounds) {
        running = rounds.stream().<Future<?>>map(round -> threads.submit(() -> {
            while (!threads.isShutdown()) {
                round.run();
            }
        })).toList();
    }

    /** Waits for the rounds that are under way, and throws what has ended a loop. */
    @Override
    public void close() throws InterruptedException, ExecutionException {
        threads.close();
        for (Future<?> loop : running) {
            loop.get();
        }
    }
}
