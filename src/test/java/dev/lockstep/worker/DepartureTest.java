package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class DepartureTest {
    private boolean incomplete = true;
    private long now;
    private final Departure departure = new Departure(() -> incomplete, () -> now);

    @Test
    void beginsWithAFailureAndEndsWhenTheApplicationRuns() {
        departure.refresh();
        assertFalse(departure.isUnderWay());
        assertTrue(departure.explainsFailure());
        incomplete = false;
        assertTrue(departure.isUnderWay());
        departure.refresh();
        assertFalse(departure.isUnderWay());
        assertFalse(departure.explainsFailure());
    }

    @Test
    void stopsExcusingAnApplicationThatStaysIncomplete() {
        departure.explainsFailure();
        now = Departure.LIMIT.toNanos() - 1;
        assertTrue(departure.explainsFailure());
        now++;
        assertFalse(departure.explainsFailure());

        incomplete = false;
        departure.refresh();
        incomplete = true;
        assertTrue(departure.explainsFailure());
    }
}
