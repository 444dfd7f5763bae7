package dev.lockstep.intake;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.intake.IntakeScan.Waiting;
import dev.lockstep.intake.Round.Place;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class ProgressTest {
    private static final long HOUR = TimeUnit.HOURS.toNanos(1);

    private final Progress progress = new Progress();

    private static IntakeRow row(long queue, long id, String partition) {
        return new IntakeRow(id, queue, Instant.EPOCH, "q", new IntakeRow.Pushed(partition, null, "1", null, null, Instant.EPOCH, null),
            null);
    }

    private static Waiting queue(long id, int share, long first, long last, long bytes) {
        List<Long> ids = LongStream.rangeClosed(first, last).boxed().toList();
        return new Waiting(id, first, share, ids, Collections.nCopies(ids.size(), bytes));
    }

    private Round take(Waiting... queues) {
        progress.take(new IntakeScan("", "", List.of(queues)));
        return Round.of(List.of(queues));
    }

    @Test
    void aLaneIsReadAgainFromItsLowestPossibleRow() {
        Round round = take(queue(1, 1000, 10, 20, 1));
        progress.setAside(row(1, 15, "p"), 0);
        progress.passed(round);
        progress.passed(take(queue(1, 1000, 3, 30, 1)));
        progress.reopen(1);
        assertEquals(Map.of(), progress.bounds());
        assertEquals(List.of(row(1, 15, "p").destination()), progress.waiting());

        progress.reopen(HOUR);

        assertEquals(Map.of(1L, 3L), progress.bounds());
        assertEquals(List.of(), progress.waiting());
    }

    @Test
    void failuresCountUntilALaneGetsThroughOrIsEmpty() {
        IntakeRow row = row(1, 15, "p");
        progress.setAside(row, 0);
        progress.reopen(HOUR);
        take(queue(1, 1000, 15, 20, 1));
        progress.setAside(row, HOUR);
        assertEquals(2, progress.failures(row.destination()));
        progress.moved(row.destination());
        assertEquals(0, progress.failures(row.destination()));

        progress.setAside(row, 0);
        progress.reopen(HOUR);
        take(queue(1, 1000, 1, 0, 1));

        assertEquals(0, progress.failures(row.destination()));
    }

    @Test
    void aQueueGetsItsShareOfARound() {
        Round round = take(queue(1, 500, 1, 501, 1), queue(2, 500, 9000, 9001, 1));
        progress.passed(round);

        assertEquals(502, round.rows().size());
        assertEquals(Map.of(1L, 501L), progress.bounds());
    }

    @Test
    void aQueueForWhichNoBytesWereLeftIsTheFirstInTheNextRound() {
        Round round = take(queue(1, 500, 1, 2, Round.MAX_BYTES + 1), queue(2, 500, 3, 4, 1));
        progress.passed(round);

        assertEquals(List.of(new Place(1, 1)), round.rows());
        assertEquals(List.of(Map.entry(2L, 3L), Map.entry(1L, 2L)), List.copyOf(progress.bounds().entrySet()));
        assertEquals(2, Round.of(List.of(queue(1, 500, 1, 3, Round.MAX_BYTES / 2))).rows().size());
    }

    @Test
    void aLaneThatHasFailedGetsItsOwnBatchAndABulkComesLast() {
        List<IntakeRow> rows = List.of(row(2, 0, "a"), row(1, 1, "a"), row(1, 2, "bad"), row(1, 3, "b"), row(1, 4, "bad"));

        assertEquals(List.of(List.of(rows.get(1), rows.get(3)), List.of(rows.get(2), rows.get(4)), List.of(rows.get(0))),
            IntakeBatches.of(rows, Set.of(2L), destination -> destination.partition().equals("bad") ? 1 : 0));
    }
}
