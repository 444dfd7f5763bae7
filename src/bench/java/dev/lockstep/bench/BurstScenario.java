package dev.lockstep.bench;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.bench.Scenario.Needs;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/** The rate of one slot that pushes ten follow-ups to a work queue, after a second in which 16 others have sent there too, and before. */
@NullMarked
record BurstScenario(String name) implements Scenario {
    private static final Duration BURST = Duration.ofSeconds(1);
    /** For the follow-ups of a round to be appended, so that the next one begins without detours. */
    private static final Duration REST = Duration.ofSeconds(1);
    private static final int MOST_PER_SECOND = 5000;

    @Override
    public boolean inShortMode() {
        return false;
    }

    @Override
    public Needs needs() {
        return Needs.JOB_SERVER;
    }

    @Override
    public Result measure(Bench bench) throws Exception {
        HandlerJobs crowd = new HandlerJobs(bench, "jobs_queues", 0).toWorkQueue();
        HandlerJobs alone = new HandlerJobs(bench, "jobs_burst", 0);
        JobScenario.warm(bench, alone);
        JobTurns.createTable(bench, crowd);
        Duration slice = bench.options().slice();
        Backlog ofCrowd = new Backlog(bench, crowd);
        Backlog own = new Backlog(bench, alone);
        Totals before = Totals.none();
        Totals after = Totals.none();
        for (int i = 0; i < bench.options().slices(); i++) {
            ofCrowd.fillFor(BURST.multipliedBy(2));
            own.fillFor(slice.multipliedBy(2).plus(BURST));
            Thread.sleep(REST.toMillis());
            own.start();
            before = before.plus(own.watch(slice));
            ofCrowd.start();
            ofCrowd.watch(BURST);
            crowd.stop();
            ofCrowd.awaitStandstill();
            after = after.plus(own.watch(slice));
            alone.stop();
        }
        return Result.of(name, "jobs", "before the burst", 1, after, before);
    }

    /** Jobs that must not run out: a slot that idles would lose the state that the burst has left. */
    private static final class Backlog {
        private final Bench bench;
        private final Jobs jobs;
        private long added;

        Backlog(Bench bench, Jobs jobs) {
            this.bench = bench;
            this.jobs = jobs;
            this.added = done();
        }

        void fillFor(Duration length) throws Exception {
            long wanted = done() + MOST_PER_SECOND * length.toMillis() / 1000;
            jobs.add((int) (wanted - added));
            added = wanted;
        }

        void start() throws Exception {
            long before = done();
            jobs.start();
            await().pollInterval(Duration.ofMillis(20)).until(() -> done() > before);
        }

        /** A paused handler still works off what it has prefetched. */
        void awaitStandstill() {
            AtomicLong last = new AtomicLong(-1);
            await().pollInterval(Duration.ofMillis(150)).until(this::done, now -> last.getAndSet(now) == now);
        }

        Totals watch(Duration length) throws SQLException, InterruptedException {
            Usage used = bench.usage();
            long first = done();
            long start = System.nanoTime();
            Thread.sleep(length.toMillis());
            long last = done();
            double seconds = (System.nanoTime() - start) / 1e9;
            assertTrue(last < added, "the jobs ran out");
            return new Totals(last - first, last - first, seconds, new Latencies(), bench.usage().minus(used));
        }

        private long done() {
            return bench.postgres().number(JobTurns.countRows(jobs));
        }
    }
}
