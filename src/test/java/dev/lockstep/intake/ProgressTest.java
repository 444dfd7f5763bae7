package dev.lockstep.intake;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private static final long HOUR = TimeUnit.HOURS.toNanos(1);

    private final Progress progress = new Progress();

    private static IntakeRow row(long id, String partition) {
        return new IntakeRow(id, 1, "q", true, new IntakeRow.Pushed(partition, null, "1", null, null, Instant.EPOCH, 0, null), null);
    }

    private void take(long first, long last) {
        progress.take(new Progress.News("", "", first, last));
    }

    @Test
    void aLaneIsReadAgainFromItsLowestPossibleRow() {
        take(10, 20);
        progress.setAside(row(15, "p"), 0);
        progress.passed(20);
        take(3, 30);
        progress.passed(30);
        progress.reopen(1);
        assertTrue(progress.isDone());
        assertEquals(List.of(row(15, "p").lane()), progress.waiting());

        progress.reopen(HOUR);

        assertEquals(3, progress.next());
        assertEquals(List.of(), progress.waiting());
    }

    @Test
    void failuresCountUntilALaneGetsThrough() {
        IntakeRow row = row(15, "p");
        take(10, 20);
        progress.setAside(row, 0);
        progress.reopen(HOUR);
        progress.setAside(row, HOUR);
        assertEquals(2, progress.failures(row.lane()));

        progress.reopen(2 * HOUR);
        progress.passedAll();
        take(1, 0);

        assertEquals(0, progress.failures(row.lane()));
    }

    @Test
    void aLaneThatHasFailedGetsItsOwnBatch() {
        List<IntakeRow> rows = List.of(row(1, "a"), row(2, "bad"), row(3, "b"), row(4, "bad"));

        assertEquals(List.of(List.of(rows.get(0), rows.get(2)), List.of(rows.get(1), rows.get(3))),
            IntakeBatches.of(rows, lane -> lane.partition().equals("bad") ? 1 : 0));
    }
}
