package dev.lockstep.intake;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** When a node pauses longer between two batches from the intake. */
class GatheringTest {
    private static final long START = -5;

    private static Gathering after(int rows) {
        return Gathering.after(IntStream.range(0, rows).mapToObj(i -> new IntakeRow(i, i, Instant.EPOCH, "q" + i, null, null)).toList(),
            START);
    }

    @Test
    void followsOnlyALargeBatch() {
        assertFalse(after(Gathering.MIN_ROWS - 1).continues(START, queue -> false));
        assertTrue(after(Gathering.MIN_ROWS).continues(START, queue -> false));
    }

    @Test
    void endsAfterItsTime() {
        assertTrue(after(Gathering.MIN_ROWS).continues(START + Gathering.MAX_NANOS - 1, queue -> false));
        assertFalse(after(Gathering.MIN_ROWS).continues(START + Gathering.MAX_NANOS, queue -> false));
    }

    @Test
    void endsWhenAConsumerWaitsOnOneOfItsQueues() {
        assertTrue(after(Gathering.MIN_ROWS).continues(START, "other"::equals));
        assertFalse(after(Gathering.MIN_ROWS).continues(START, "q3"::equals));
    }
}
