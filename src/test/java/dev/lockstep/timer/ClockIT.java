package dev.lockstep.timer;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.platform.wake.PartitionsReady;
import dev.lockstep.testing.Broker;
import dev.lockstep.testing.Http;
import dev.lockstep.testing.LockstepArchive;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.event.Observes;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Which thread fires timers, delayed messages and schedules on WildFly. */
@ArquillianTest
class ClockIT {
    private static final int THREADS_OF_THE_POOL = 10;
    private static final Map<String, Set<String>> FIRED_BY = new ConcurrentHashMap<>();

    private final Http http = Http.ofTestServer();
    private final String queue = Broker.unique("clock");

    @Inject
    private AsyncWork work;

    /** The event comes in the thread that has committed. */
    @ApplicationScoped
    public static class Firings {
        void note(@Observes PartitionsReady ready) {
            Set<String> threads = FIRED_BY.get(ready.queue());
            if (threads != null) {
                threads.add(Stream.of(new Throwable().getStackTrace()).anyMatch(frame -> frame.toString().contains("TimerClock.ring("))
                    ? "timeout" : Thread.currentThread().getName());
            }
        }
    }

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @AfterEach
    void end() {
        http.delete("/api/v1/schedules/" + queue);
        FIRED_BY.clear();
    }

    @Test
    void anEjbTimeoutFiresATimer() {
        assertFiredBy("timeout", this::setTimer);
    }

    @Test
    void anEjbTimeoutFiresADelayedMessage() {
        assertFiredBy("timeout", this::pushDelayed);
    }

    @Test
    void anEjbTimeoutFiresASchedule() {
        assertFiredBy("timeout", this::schedule);
    }

    @Test
    void allComeWhileThePoolOfTimeoutsIsFull() {
        CompletableFuture<Void> end = new CompletableFuture<>();
        AtomicInteger busy = new AtomicInteger();
        try {
            for (int i = 0; i < 2 * THREADS_OF_THE_POOL; i++) {
                work.run(() -> {
                    busy.incrementAndGet();
                    end.join();
                });
            }
            await().until(() -> busy.get() >= THREADS_OF_THE_POOL);
            assertFiredBy("lockstep-timers", this::setTimer);
            assertFiredBy("lockstep-delayed-messages", this::pushDelayed);
            assertFiredBy("lockstep-schedules", this::schedule);
            assertEquals(THREADS_OF_THE_POOL, busy.get());
        } finally {
            end.complete(null);
        }
        assertFiredBy("timeout", this::setTimer);
    }

    /** On a busy machine the job's thread sometimes comes first, so this sends until it has seen the other. */
    private void assertFiredBy(String thread, Runnable send) {
        Set<String> threads = ConcurrentHashMap.newKeySet();
        FIRED_BY.put(queue, threads);
        await().atMost(Duration.ofSeconds(20)).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(400)).pollInSameThread()
            .until(() -> {
                send.run();
                return Set.copyOf(threads);
            }, seen -> seen.contains(thread));
    }

    private void setTimer() {
        String key = Broker.unique("k");
        assertEquals(200, http.post("/api/v1/timers",
            List.of(Map.of("op", "schedule", "queue", queue, "timerKey", key, "delayMs", 200, "txn", key, "payload", "MQ=="))).status());
    }

    private void pushDelayed() {
        assertEquals(201, new Broker(http).push(List.of(Map.of("queue", queue, "payload", 1, "delayMs", 200))).status());
    }

    /** Saves it once, because a change starts a run. */
    private void schedule() {
        if (http.get("/api/v1/schedules/" + queue).status() == 404) {
            assertEquals(200, http.put("/api/v1/schedules/" + queue, Map.of("everySeconds", 1, "queue", queue, "payload", 1)).status());
        }
    }
}
