package dev.lockstep.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

/** Runs workers side by side for a given time, each in its own thread. */
final class Load {
    /** Stop after this many empty rounds in a row: something is wrong with the scenario. */
    private static final int MOST_EMPTY = 20_000;

    private Load() {
    }

    /**
     * Each worker starts its next operation as soon as the last one has ended.
     *
     * @return what they did, from the start to the end of the last operation
     */
    static Totals closedLoop(List<Worker> workers, Duration length) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(workers.size());
        try {
            CyclicBarrier gate = new CyclicBarrier(workers.size());
            long asked = System.nanoTime();
            List<Future<Totals>> running = new ArrayList<>();
            for (Worker worker : workers) {
                running.add(threads.submit(() -> {
                    gate.await();
                    return one(worker, length.toNanos());
                }));
            }
            Totals all = Totals.none();
            for (Future<Totals> one : running) {
                all = all.plus(one.get());
            }
            double seconds = (System.nanoTime() - asked) / 1e9;
            return new Totals(all.operations(), all.items(), seconds, all.latencies(), Usage.NONE);
        } finally {
            threads.shutdownNow();
        }
    }

    private static Totals one(Worker worker, long length) throws Exception {
        Latencies latencies = new Latencies();
        long items = 0;
        int empty = 0;
        long start = System.nanoTime();
        while (System.nanoTime() - start < length) {
            long begin = System.nanoTime();
            int moved = worker.run();
            if (moved > 0) {
                latencies.add(System.nanoTime() - begin);
                items += moved;
                empty = 0;
            } else if (++empty > MOST_EMPTY) {
                throw new IllegalStateException("found nothing to do " + empty + " times in a row");
            }
        }
        return new Totals(latencies.count(), items, 0, latencies, Usage.NONE);
    }
}
