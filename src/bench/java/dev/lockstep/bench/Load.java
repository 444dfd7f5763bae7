package dev.lockstep.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.locks.LockSupport;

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
        return run(workers, length, 0);
    }

    /**
     * Starts a fixed number of operations per second, evenly spread. The duration of a late one counts from its planned start.
     *
     * @return what they did
     */
    static Totals paced(List<Worker> workers, Duration length, int perSecond) throws Exception {
        return run(workers, length, workers.size() * 1_000_000_000L / perSecond);
    }

    private static Totals run(List<Worker> workers, Duration length, long interval) throws Exception {
        ExecutorService threads = Executors.newFixedThreadPool(workers.size());
        try {
            CyclicBarrier gate = new CyclicBarrier(workers.size());
            long asked = System.nanoTime();
            List<Future<Totals>> running = new ArrayList<>();
            for (int i = 0; i < workers.size(); i++) {
                Worker worker = workers.get(i);
                long offset = interval * i / workers.size();
                running.add(threads.submit(() -> {
                    gate.await();
                    return one(worker, length.toNanos(), interval, offset);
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

    private static Totals one(Worker worker, long length, long interval, long offset) throws Exception {
        Latencies latencies = new Latencies();
        long items = 0;
        int empty = 0;
        long start = System.nanoTime();
        long due = start + offset;
        while (System.nanoTime() - start < length && due - start < length) {
            long begin = interval == 0 ? System.nanoTime() : awaitTurn(due);
            int moved = worker.run();
            if (moved > 0) {
                latencies.add(System.nanoTime() - begin);
                items += moved;
                empty = 0;
            } else if (++empty > MOST_EMPTY) {
                throw new IllegalStateException("found nothing to do " + empty + " times in a row");
            }
            due += interval;
        }
        return new Totals(latencies.count(), items, 0, latencies, Usage.NONE);
    }

    /**
     * Waits until this time.
     *
     * @return the current time, or the planned one if it has passed
     */
    private static long awaitTurn(long due) {
        if (System.nanoTime() - due >= 0) {
            return due;
        }
        for (long left = due - System.nanoTime(); left > 0; left = due - System.nanoTime()) {
            LockSupport.parkNanos(left);
        }
        return System.nanoTime();
    }
}
