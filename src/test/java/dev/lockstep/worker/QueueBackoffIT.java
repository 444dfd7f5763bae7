package dev.lockstep.worker;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.testing.LockstepArchive;
import dev.lockstep.testing.TestQueue;
import dev.lockstep.worker.spi.HandlerRegistration;
import dev.lockstep.worker.spi.Mode;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jboss.arquillian.container.test.api.Deployment;
import org.jboss.arquillian.junit5.container.annotation.ArquillianTest;
import org.jboss.shrinkwrap.api.spec.WebArchive;
import org.junit.jupiter.api.Test;

/** Whose back-off a handler's failed message waits for. With the other one, each test would take at least two minutes. */
@ArquillianTest
class QueueBackoffIT {
    private static final Duration PATIENCE = Duration.ofSeconds(40);

    @Deployment
    static WebArchive war() {
        return LockstepArchive.with();
    }

    @Test
    void theQueueDecidesIfTheHandlerSetsNoDelay() {
        for (Mode mode : Mode.values()) {
            for (boolean ordered : List.of(true, false)) {
                failUntilDead(new TestQueue("ordered", ordered, "retryLimit", 7, "retryBackoff", Map.of("initialMs", 10, "factor", 1)),
                    Map.of("mode", mode), 8);
            }
        }
    }

    @Test
    void anExplicitSecondWinsOverTheQueue() {
        failUntilDead(new TestQueue("retryLimit", 1, "retryBackoff", Map.of("initialMs", 600_000)), Map.of("delayMillis", 1000L), 2);
    }

    private static void failUntilDead(TestQueue queue, Map<String, ?> options, int attempts) {
        Map<String, Object> all = new HashMap<>(options);
        all.put("queue", queue.name());
        AtomicInteger calls = new AtomicInteger();
        queue.push(1);
        HandlerRegistration handler = HandlerRegistration.start(QueueBackoffIT.class, all, (message, context) -> {
            throw new IllegalStateException("attempt " + calls.incrementAndGet());
        });
        try (handler) {
            await().atMost(PATIENCE).until(() -> !queue.deadLetters().isEmpty());
        }
        assertEquals(attempts, calls.get());
    }
}
