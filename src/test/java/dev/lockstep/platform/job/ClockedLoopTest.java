package dev.lockstep.platform.job;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A loop with an alarm, which the test's thread rings. */
class ClockedLoopTest {
    private static final Duration NEVER = Duration.ofDays(1);
    private static final Duration SOON = Duration.ofMillis(30);

    private final BlockingQueue<Thread> runs = new LinkedBlockingQueue<>();
    private final BlockingQueue<Setting> settings = new LinkedBlockingQueue<>();
    private final Alarm noting = (due, ring) -> settings.add(new Setting(due, ring, Thread.currentThread()));
    private volatile Consumer<PeriodicJob.Run> work = run -> { };
    private JobLoop loop;
    private Thread own;

    private record Setting(long due, Runnable ring, Thread setter) {
        void ringOnTime() {
            await().pollInterval(Duration.ofMillis(5)).until(() -> System.nanoTime() - due >= 0);
            ring.run();
        }
    }

    private void start(Alarm alarm, Duration net) throws InterruptedException {
        loop = new JobLoop(new ClockedJob() {
            @Override
            public String name() {
                return "test";
            }

            @Override
            public Duration pause() {
                return NEVER;
            }

            @Override
            public void run(Run run) {
                runs.add(Thread.currentThread());
                work.accept(run);
            }
        }, () -> { }, alarm, net);
        own = new Thread(loop);
        own.start();
        assertSame(own, next(runs));
        await().pollInterval(Duration.ofMillis(5)).until(() -> own.getState() == Thread.State.TIMED_WAITING);
    }

    private static <T> T next(BlockingQueue<T> queue) throws InterruptedException {
        T next = queue.poll(10, TimeUnit.SECONDS);
        assertNotNull(next);
        return next;
    }

    @AfterEach
    void stop() throws InterruptedException {
        loop.stop();
        own.join(10_000);
        assertFalse(own.isAlive());
    }

    @Test
    void runsOnceInTheThreadOfTheAlarmWhichItsOwnThreadHasSet() throws InterruptedException {
        start(noting, NEVER);
        loop.repeatWithin(SOON);
        Setting setting = next(settings);
        work = run -> setting.ring().run();
        setting.ringOnTime();
        setting.ring().run();

        assertSame(own, setting.setter());
        assertEquals(List.of(Thread.currentThread()), List.copyOf(runs));
    }

    @Test
    void runsWithAClockThatNeverRings() throws InterruptedException {
        start(noting, SOON);
        for (int i = 0; i < 3; i++) {
            loop.repeatWithin(SOON);
            assertSame(own, next(runs));
        }
    }

    @Test
    void runsWithAClockThatCannotBeSet() throws InterruptedException {
        start((due, ring) -> {
            throw new IllegalStateException("a failure of a test");
        }, SOON);
        loop.repeatWithin(SOON);

        assertSame(own, next(runs));
    }

    @Test
    void whatIsOverdueWaitsForNoAlarm() throws InterruptedException {
        start(noting, NEVER);
        loop.repeatWithin(Duration.ofMillis(-1));

        assertSame(own, next(runs));
        assertEquals(0, settings.size());
    }

    @Test
    void onlyTheEarliestTimeCostsAnAlarm() throws InterruptedException {
        start(noting, NEVER);
        for (int minutes = 1000; minutes > 0; minutes--) {
            loop.repeatWithin(Duration.ofMinutes(minutes));
        }
        loop.repeatWithin(Duration.ofSeconds(Long.MAX_VALUE));
        loop.repeatWithin(SOON);
        loop.repeatWithin(Duration.ofSeconds(1));
        next(settings).ringOnTime();

        assertEquals(1, runs.size());
        assertEquals(0, settings.size());
    }

    @Test
    void anAlarmThatRingsEarlyIsSetAgain() throws InterruptedException {
        start(noting, NEVER);
        loop.repeatWithin(SOON);
        Setting stale = next(settings);
        stale.ringOnTime();
        runs.clear();
        loop.repeatWithin(Duration.ofSeconds(2));
        long due = next(settings).due();
        stale.ring().run();

        assertEquals(0, runs.size());
        assertEquals(due, next(settings).due());
    }

    @Test
    void aTimeThatIsAskedForDuringARunIsKept() throws InterruptedException {
        start(noting, SOON);
        work = run -> {
            work = later -> { };
            run.repeatWithin(SOON);
        };
        loop.repeat();

        assertEquals(List.of(own, own), List.of(next(runs), next(runs)));
    }

    @Test
    void aLongRunGivesTheThreadOfTheAlarmBack() throws InterruptedException {
        start(noting, NEVER);
        work = run -> {
            work = later -> { };
            await().pollInSameThread().until(() -> !run.continues());
        };
        loop.repeatWithin(SOON);
        next(settings).ringOnTime();

        assertEquals(List.of(Thread.currentThread(), own), List.of(next(runs), next(runs)));
    }

    @Test
    void theAlarmRunsNoJobThatIsPausedOrStopped() throws InterruptedException {
        start(noting, NEVER);
        loop.repeatWithin(SOON);
        Setting setting = next(settings);
        loop.pause();
        setting.ringOnTime();
        loop.stop();
        loop.resume();
        setting.ring().run();

        assertEquals(0, runs.size());
    }
}
