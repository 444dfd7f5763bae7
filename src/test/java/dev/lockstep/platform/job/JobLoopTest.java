package dev.lockstep.platform.job;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class JobLoopTest {
    private static final long SIX_MINUTES = TimeUnit.MINUTES.toNanos(6);

    private final AtomicInteger failures = new AtomicInteger();
    private JobLoop loop;
    private Thread thread;

    private record Job(Duration pause, java.util.function.Consumer<PeriodicJob.Run> work) implements PeriodicJob {
        @Override
        public String name() {
            return "test";
        }

        @Override
        public void run(Run run) {
            work.accept(run);
        }
    }

    private void start(PeriodicJob job) {
        loop = new JobLoop(job, failures::incrementAndGet);
        thread = new Thread(loop);
        thread.start();
    }

    @AfterEach
    void stop() throws InterruptedException {
        if (thread != null) {
            loop.stop();
            thread.join(10_000);
            assertFalse(thread.isAlive());
        }
    }

    private static void await(CountDownLatch runs) throws InterruptedException {
        assertTrue(runs.await(10, TimeUnit.SECONDS));
    }

    @Test
    void runsAgainAfterAnException() throws InterruptedException {
        CountDownLatch runs = new CountDownLatch(3);
        start(new Job(Duration.ofMillis(1), run -> {
            runs.countDown();
            throw new IllegalStateException("a failure of a test");
        }));

        await(runs);
        assertTrue(failures.get() >= 2);
        assertEquals(Double.NaN, loop.secondsSinceSuccess());
    }

    @Test
    void runsAgainAfterAnError() throws InterruptedException {
        CountDownLatch runs = new CountDownLatch(3);
        start(new Job(Duration.ofMillis(1), run -> {
            runs.countDown();
            throw new OutOfMemoryError("a failure of a test");
        }));

        await(runs);
    }

    @Test
    void runsAgainIfThePauseCannotBeRead() throws InterruptedException {
        CountDownLatch runs = new CountDownLatch(3);
        start(new PeriodicJob() {
            @Override
            public String name() {
                return "test";
            }

            @Override
            public Duration pause() {
                throw new IllegalStateException("a failure of a test");
            }

            @Override
            public void run(Run run) {
                runs.countDown();
            }
        });

        await(runs);
        assertTrue(loop.secondsSinceSuccess() >= 0);
    }

    @Test
    void runsAgainAfterAnInterrupt() throws InterruptedException {
        CountDownLatch runs = new CountDownLatch(2);
        start(new Job(Duration.ofMillis(200), run -> runs.countDown()));
        thread.interrupt();

        await(runs);
    }

    @Test
    void repeatEndsThePause() throws InterruptedException {
        CountDownLatch first = new CountDownLatch(1);
        CountDownLatch second = new CountDownLatch(2);
        start(new Job(Duration.ofDays(1), run -> {
            first.countDown();
            second.countDown();
        }));
        await(first);
        loop.repeat();

        await(second);
    }

    @Test
    void repeatDuringARunStartsAnother() throws InterruptedException {
        CountDownLatch runs = new CountDownLatch(2);
        start(new Job(Duration.ofDays(1), run -> {
            if (runs.getCount() == 2) {
                loop.repeat();
            }
            runs.countDown();
        }));

        await(runs);
    }

    @Test
    void aPausedJobRunsOnlyWhenATestAsksForIt() throws InterruptedException {
        List<Boolean> continued = new CopyOnWriteArrayList<>();
        start(new Job(Duration.ofMillis(1), run -> continued.add(run.continues())));
        loop.pause();
        continued.clear();
        loop.repeat();
        loop.repeatWithin(Duration.ofNanos(1));
        loop.runAndWait();
        loop.runAndWait();
        assertEquals(List.of(true, true), continued);
        assertFalse(loop.isStuck(System.nanoTime() + SIX_MINUTES));

        loop.resume();
        Awaitility.await().until(() -> continued.size() > 3);
    }

    @Test
    void aPauseEndsALongRunAndWaitsForIt() throws InterruptedException {
        CountDownLatch started = new CountDownLatch(1);
        AtomicInteger ended = new AtomicInteger();
        start(new Job(Duration.ZERO, run -> {
            while (run.continues()) {
                started.countDown();
            }
            ended.incrementAndGet();
        }));
        await(started);
        loop.pause();
        assertEquals(1, ended.get());
    }

    @Test
    void aStepOfALongRunIsASuccess() {
        loop = new JobLoop(new Job(Duration.ZERO, run -> { }), failures::incrementAndGet);

        loop.continues();
        assertEquals(Double.NaN, loop.secondsSinceSuccess(), "nothing is done yet");
        loop.failed("a step", new IllegalStateException("a failure of a test"));
        loop.continues();
        assertEquals(Double.NaN, loop.secondsSinceSuccess(), "the step has failed");
        loop.continues();
        assertTrue(loop.secondsSinceSuccess() >= 0);
    }

    @Test
    void tellsAJobThatItIsStopped() throws InterruptedException {
        CountDownLatch started = new CountDownLatch(1);
        start(new Job(Duration.ofDays(1), run -> {
            while (run.continues()) {
                started.countDown();
            }
        }));
        await(started);
    }

    @Test
    void aJobWithoutASignOfLifeIsStuck() {
        loop = new JobLoop(new Job(Duration.ofSeconds(1), run -> { }), () -> { });

        assertFalse(loop.isStuck(System.nanoTime()));
        assertTrue(loop.isStuck(System.nanoTime() + SIX_MINUTES));
    }

    @Test
    void aJobInALongPauseIsNotStuck() throws InterruptedException {
        CountDownLatch runs = new CountDownLatch(1);
        start(new Job(Duration.ofHours(1), run -> runs.countDown()));
        await(runs);
        while (Double.isNaN(loop.secondsSinceSuccess()) || loop.isStuck(System.nanoTime() + SIX_MINUTES)) {
            Thread.onSpinWait(); // until the pause has begun
        }
        assertFalse(loop.isStuck(System.nanoTime() + SIX_MINUTES));
        assertTrue(loop.isStuck(System.nanoTime() + TimeUnit.HOURS.toNanos(2)));
    }
}
