package dev.lockstep.backlog;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class WatchedPartitionsTest {
    private final WatchedPartitions watched = new WatchedPartitions(3);

    @Test
    void reportsAloneAreNotAllPartitions() {
        watched.report(List.of(1L));
        watched.prune(ids -> ids);

        assertEquals(Optional.empty(), watched.ids());
    }

    @Test
    void aPartitionThatIsReportedDuringALookStaysUntilTheNextOne() {
        watched.renew(() -> List.of(1L, 2L));
        watched.prune(ids -> {
            watched.report(List.of(2L));
            return List.of();
        });
        assertEquals(Optional.of(List.of(2L)), watched.ids());

        watched.prune(ids -> List.of());
        assertEquals(Optional.of(List.of()), watched.ids());
    }

    @Test
    void aFailedLookLosesNothing() {
        watched.renew(List::of);
        watched.report(List.of(1L));
        assertThrows(IllegalStateException.class, () -> watched.renew(() -> {
            throw new IllegalStateException();
        }));

        assertEquals(Optional.of(List.of(1L)), watched.ids());
    }

    @Test
    void tooManyAreUnknownUntilALookAtAllFindsFewer() {
        watched.renew(() -> List.of(1L, 2L, 3L));
        assertEquals(3, watched.ids().orElseThrow().size());

        watched.report(List.of(4L));
        watched.prune(ids -> List.of());
        assertEquals(Optional.empty(), watched.ids());

        watched.renew(() -> List.of(4L));
        assertEquals(Optional.of(List.of(4L)), watched.ids());
    }
}
