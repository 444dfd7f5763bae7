package dev.lockstep.progress;

import static org.junit.jupiter.api.Assertions.assertAll;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Plays the {@link Scenes} of many seeds on two nodes. They mostly wait, so several run at once. */
abstract class ProgressRuns {
    private static final int AT_ONCE = 4;

    private final int usualSeeds;
    /** The seeds with message-driven beans take turns on one queue. */
    private final Map<String, Object> queueLocks = new ConcurrentHashMap<>();

    ProgressRuns(int usualSeeds) {
        this.usualSeeds = usualSeeds;
    }

    @Test
    void aJobThatIsDueStarts() throws IOException {
        long first = Long.getLong("progress.seed", 1);
        int seeds = Integer.getInteger("progress.seeds", Long.getLong("progress.seed") == null ? usualSeeds : 1);
        ExecutorService threads = Executors.newFixedThreadPool(AT_ONCE);
        try (ProgressNodes nodes = new ProgressNodes()) {
            nodes.start();
            List<Future<?>> runs = LongStream.range(first, first + seeds)
                .<Future<?>>mapToObj(seed -> threads.submit(() -> play(nodes, seed))).toList();
            assertAll(runs.stream().map(run -> run::get));
        } finally {
            threads.shutdownNow();
        }
    }

    private void play(ProgressNodes nodes, long seed) {
        Scenes scenes = new Scenes(nodes, seed);
        synchronized (queueLocks.computeIfAbsent(scenes.queueName(), any -> new Object())) {
            long start = System.nanoTime();
            try {
                scenes.play();
                System.out.printf("seed %d passed in %d s%n", seed, TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start));
            } catch (AssertionError e) {
                System.out.printf("seed %d failed: %s%n", seed, e.getMessage());
                throw new AssertionError("-Dprogress.seed=" + seed + ": " + e.getMessage(), e);
            }
        }
    }
}
