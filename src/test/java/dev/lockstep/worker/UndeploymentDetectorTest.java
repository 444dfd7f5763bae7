package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

class UndeploymentDetectorTest {
    private boolean incomplete = true;
    private long now;
    private final UndeploymentDetector undeployment = new UndeploymentDetector(() -> incomplete, () -> now);

    @Test
    void beginsWithAFailureAndEndsWhenTheApplicationRuns() {
        undeployment.refresh();
        assertFalse(undeployment.isUnderWay());
        assertTrue(undeployment.explainsFailure());
        incomplete = false;
        assertTrue(undeployment.isUnderWay());
        undeployment.refresh();
        assertFalse(undeployment.isUnderWay());
        assertFalse(undeployment.explainsFailure());
    }

    @Test
    void stopsExcusingAnApplicationThatStaysIncomplete() {
        undeployment.explainsFailure();
        now = UndeploymentDetector.LIMIT.toNanos() - 1;
        assertTrue(undeployment.explainsFailure());
        now++;
        assertFalse(undeployment.explainsFailure());

        incomplete = false;
        undeployment.refresh();
        incomplete = true;
        assertTrue(undeployment.explainsFailure());
    }
}
