package dev.lockstep.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.Callable;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Lets one side take turns of steps, and checks what they have committed. */
@NullMarked
final class StepTurns {
    private static final int LEAST_MESSAGES = 200;
    /** After this time, a system has finished what follows a commit, and its workers wait again. */
    private static final Duration REST = Duration.ofMillis(15);

    /** One of the kinds of turn. */
    interface Kind {
        Totals take(StepTurns turns, Duration length) throws Exception;
    }

    private final Bench bench;
    private final Steps steps;
    private final StepLoad load;
    private int pushed;
    private double perSecond;

    StepTurns(Bench bench, Steps steps, StepLoad load) {
        this.bench = bench;
        this.steps = steps;
        this.load = load;
    }

    /** The workers get a backlog that takes about so long. */
    Totals backlog(Duration length) throws Exception {
        int messages = load.backlogOf(Math.max(LEAST_MESSAGES, perSecond * length.toMillis() / 1000));
        push(messages);
        StepClock clock = new StepClock(messages, System::nanoTime);
        Usage before = bench.usage();
        // a single partition may pass from thread to thread
        try (AutoCloseable _ = steps.start(size -> clock.noteStep(load.partitions() == 1 ? load : Thread.currentThread(), size))) {
            clock.awaitLastStep();
        }
        Totals totals = clock.totals(bench.usage().minus(before));
        perSecond = totals.items() / totals.seconds();
        return totals;
    }

    /** Times the commits of steps that have the system to themselves. */
    Totals commits(Duration length) throws Exception {
        return repeat(length, () -> {
            Runnable commit = steps.take(push(1));
            Thread.sleep(REST);
            long start = System.nanoTime();
            commit.run();
            return System.nanoTime() - start;
        });
    }

    /** Times single messages from the start of their push until one of the waiting workers has them. */
    Totals reads(Duration length) throws Exception {
        BlockingQueue<Long> reads = new LinkedBlockingQueue<>();
        try (AutoCloseable _ = steps.start(_ -> reads.add(System.nanoTime()))) {
            return repeat(length, () -> {
                Thread.sleep(REST.multipliedBy(2));
                long start = System.nanoTime();
                push(1);
                return Objects.requireNonNull(reads.poll(1, TimeUnit.MINUTES), "no worker reads the message") - start;
            });
        }
    }

    private Totals repeat(Duration length, Callable<Long> timedNanos) throws Exception {
        // the first may still wait for workers to start
        timedNanos.call();
        Latencies latencies = new Latencies();
        Usage before = bench.usage();
        long start = System.nanoTime();
        while (System.nanoTime() - start < length.toNanos()) {
            latencies.add(timedNanos.call());
        }
        return new Totals(latencies.count(), latencies.count(), (System.nanoTime() - start) / 1e9, latencies, bench.usage().minus(before));
    }

    /** Returns the number of the first. */
    private int push(int messages) throws Exception {
        steps.push(pushed, messages);
        pushed += messages;
        return pushed - messages;
    }

    /** Covers all turns so far. */
    void check() throws Exception {
        FollowUps followUps = new FollowUps(pushed);
        steps.readFollowUps(followUps::add);
        followUps.assertEachOnce();
        assertEquals(0, steps.left(), "messages without an ack");
    }
}
