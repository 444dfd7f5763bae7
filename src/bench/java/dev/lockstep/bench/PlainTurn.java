package dev.lockstep.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.BitSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** One turn of one side with plain jobs. It checks that each job has succeeded once or is still stored, and their order. */
@NullMarked
final class PlainTurn {
    /**
     * What the consumers find when they start.
     *
     * @param failing how many jobs at the front fail in every attempt
     * @param measured the turn ends when this many jobs have succeeded
     */
    record Backlog(int jobs, int failing, int measured) {
        static Backlog calm(int jobs) {
            return new Backlog(jobs, 0, jobs);
        }
    }

    private final Backlog backlog;
    private final BitSet succeeded = new BitSet();
    private final long[] succeededAt;
    private final CountDownLatch done = new CountDownLatch(1);
    private int successes;
    private int outOfOrder;
    private long start;
    private Usage used = Usage.NONE;

    private PlainTurn(Backlog backlog) {
        this.backlog = backlog;
        this.succeededAt = new long[backlog.measured()];
    }

    static PlainTurn take(Bench bench, PlainJobs.Side side, Backlog backlog) throws Exception {
        PlainJobs jobs = side.open(bench);
        jobs.add(backlog.jobs());
        PlainTurn turn = new PlainTurn(backlog);
        Usage before = bench.usage();
        turn.start = System.nanoTime();
        AutoCloseable consumers = jobs.start(turn::run);
        try (consumers) {
            assertTrue(turn.done.await(5, TimeUnit.MINUTES), "the jobs do not finish");
            turn.used = bench.usage().minus(before);
        }
        turn.check(jobs);
        return turn;
    }

    private void run(int job) {
        if (job < backlog.failing()) {
            throw new IllegalStateException("the service is down");
        }
        succeed(job);
    }

    private synchronized void succeed(int job) {
        succeeded.set(job);
        if (job != successes) {
            outOfOrder++;
        }
        if (successes < succeededAt.length) {
            succeededAt[successes] = System.nanoTime();
        }
        if (++successes == succeededAt.length) {
            done.countDown();
        }
    }

    private synchronized void check(PlainJobs jobs) {
        assertEquals(succeeded.cardinality(), successes, "successes");
        assertEquals(backlog.jobs() - successes, jobs.left(), "jobs that are left");
        if (jobs.isOrdered()) {
            assertEquals(0, outOfOrder, "jobs out of order");
        }
    }

    /** Leaves out the startup of the consumers. */
    Totals fromFirstJob() {
        return totals(succeededAt[0], new Latencies());
    }

    /** The latencies are the times from the start of the consumers to each job. */
    Totals fromStart() {
        Latencies waits = new Latencies();
        Arrays.stream(succeededAt).forEach(at -> waits.add(at - start));
        return totals(start, waits);
    }

    long millisToFirstJob() {
        return TimeUnit.NANOSECONDS.toMillis(succeededAt[0] - start);
    }

    private Totals totals(long from, Latencies latencies) {
        return new Totals(succeededAt.length, succeededAt.length, (succeededAt[succeededAt.length - 1] - from) / 1e9, latencies, used);
    }
}
