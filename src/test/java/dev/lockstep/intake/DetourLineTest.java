package dev.lockstep.intake;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class DetourLineTest {
    private final DetourLine line = new DetourLine(0);

    private static List<IntakeRow> rows(int count) {
        return Collections.nCopies(count, new IntakeRow(1, 1, Instant.EPOCH, "q", null, null));
    }

    @Test
    void theGatheringEndsAsSoonAsASenderBlocks() throws Exception {
        assertEndsGathering(line.add(rows(1), false, true, 0)::hurry);
    }

    @Test
    void theGatheringEndsAsSoonAsACallerWaits() throws Exception {
        assertEndsGathering(() -> line.add(rows(1), true, true, 0));
    }

    @Test
    void theGatheringEndsAsSoonAsAnAppendIsFull() throws Exception {
        line.add(rows(Round.MAX_ROWS - 1), false, true, 0);
        assertEndsGathering(() -> line.add(rows(1), false, true, 0));
        line.add(rows(1), false, true, 0);
        assertEquals(2, line.take().size());
        assertEquals(1, line.take().size());
    }

    @Test
    void theGatheringGoesOnIfASenderWaitsOnlyForAnEarlierAppend() {
        DetourLine.Parcel earlier = line.add(rows(1), false, true, 0);
        line.take();
        line.add(rows(1), false, true, 0);
        earlier.hurry();
        assertTrue(line.gatherUntil(System.nanoTime()));
    }

    @Test
    void detoursEndOnlyAfterATimeWithoutACrowd() {
        assertFalse(line.add(rows(1), false, true, 0).endsDetours());
        assertFalse(line.add(rows(1), false, false, DetourLine.CALM_NANOS - 1).endsDetours());
        assertTrue(line.add(rows(1), false, false, DetourLine.CALM_NANOS).endsDetours());
        assertFalse(line.add(rows(1), false, true, DetourLine.CALM_NANOS).endsDetours());
    }

    private void assertEndsGathering(Runnable event) throws Exception {
        FutureTask<Boolean> gathering = new FutureTask<>(() -> line.gatherUntil(System.nanoTime() + TimeUnit.HOURS.toNanos(1)));
        Thread mover = new Thread(gathering);
        mover.start();
        await().until(() -> mover.getState() == Thread.State.TIMED_WAITING);
        event.run();
        assertFalse(gathering.get(1, TimeUnit.MINUTES));
    }
}
