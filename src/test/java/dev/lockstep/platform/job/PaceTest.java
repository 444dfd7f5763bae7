package dev.lockstep.platform.job;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class PaceTest {
    private final AtomicLong clock = new AtomicLong(-5000);
    private final Pace pace = new Pace(clock::get);

    @Test
    void onlyWorkThatStaysSlowRestsLong() {
        pace.run(() -> clock.addAndGet(100));
        assertTrue(pace.hasRested(50));
        assertFalse(pace.hasRestedFromLastRun(1));

        pace.run(() -> clock.addAndGet(900));
        clock.addAndGet(4999);
        assertFalse(pace.hasRested(50));
        clock.incrementAndGet();
        assertTrue(pace.hasRested(50));
    }
}
