package dev.lockstep.intake;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.platform.job.PeriodicJob.Run;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class HintedRunsTest implements Run {
    private final HintedRuns runs = new HintedRuns(Duration.ofNanos(15), 0);
    private int repeats;

    @Test
    void startsARunAtMostOnceInAPause() {
        runs.began(this);

        runs.hint(0);
        assertEquals(1, repeats);
        runs.hint(14);
        assertEquals(1, repeats);
        runs.hint(15);
        assertEquals(2, repeats);
    }

    @Test
    void aHintBeforeTheFirstRunCostsNoLaterOne() {
        runs.hint(0);
        runs.began(this);
        assertEquals(0, repeats);

        runs.hint(1);
        assertEquals(1, repeats);
    }

    @Override
    public void repeat() {
        repeats++;
    }

    @Override
    public boolean continues() {
        return true;
    }

    @Override
    public void failed(String what, Throwable why) {
        throw new AssertionError(what, why);
    }
}
