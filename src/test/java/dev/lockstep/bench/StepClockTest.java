package dev.lockstep.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.junit.jupiter.api.Test;

@NullMarked
class StepClockTest {
    private long millis;

    @Test
    void leavesOutASlowStartAndASlowEnd() throws InterruptedException {
        StepClock clock = new StepClock(200, () -> TimeUnit.MILLISECONDS.toNanos(millis));
        for (int step = 0; step < 20; step++) {
            millis += step < 2 || step >= 18 ? 1000 : 5;
            clock.noteStep("worker " + step % 2, 10);
        }
        clock.awaitLastStep();

        Totals totals = clock.totals(Usage.NONE);
        assertEquals(2000, totals.perSecond(), 0.001);
        assertEquals(10, totals.latencies().percentileMillis(0.5));
        assertEquals(200, totals.operations());
    }

    @Test
    void aBacklogHasOnlyFullSteps() {
        assertEquals(2000, StepLoad.LISTS.backlogOf(0));
        assertEquals(4000, StepLoad.LISTS.backlogOf(2001));
        assertEquals(400, StepLoad.SINGLE.backlogOf(400));
    }
}
