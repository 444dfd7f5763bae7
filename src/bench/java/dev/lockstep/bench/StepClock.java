package dev.lockstep.bench;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Times the steps that work off a backlog. It leaves out the first and the last tenth, in which workers start or run out of work. */
@NullMarked
final class StepClock {
    private final int backlog;
    private final LongSupplier nanos;
    private final CountDownLatch done = new CountDownLatch(1);
    private final Map<Object, Long> lastSteps = new HashMap<>();
    private final Latencies rounds = new Latencies();
    private int begun;
    private int timed;
    private long from;
    private long to;

    StepClock(int backlog, LongSupplier nanos) {
        this.backlog = backlog;
        this.nanos = nanos;
    }

    /** @param worker whatever begins a step only when its last one has committed */
    synchronized void noteStep(Object worker, int messages) {
        long now = nanos.getAsLong();
        Long last = lastSteps.put(worker, now);
        if (begun < backlog / 10) {
            from = now;
        } else if (begun < backlog - backlog / 10) {
            to = now;
            timed += messages;
            if (last != null) {
                rounds.add(now - last);
            }
        }
        begun += messages;
        if (begun >= backlog) {
            done.countDown();
        }
    }

    void awaitLastStep() throws InterruptedException {
        assertTrue(done.await(5, TimeUnit.MINUTES), "the steps do not finish");
    }

    /** An operation is a message, so that CPU time is for each message. The latencies are the times from a worker's step to its next. */
    synchronized Totals totals(Usage ofWholeBacklog) {
        return new Totals(backlog, timed, (to - from) / 1e9, rounds, ofWholeBacklog);
    }
}
