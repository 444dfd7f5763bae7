package dev.lockstep.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class ScheduleLeasesTest {
    private static final Instant NOW = Instant.parse("2030-01-01T00:00:00Z");

    @Test
    void theLeaseOfACrashedInstanceExpires() {
        ScheduleLeases leases = new ScheduleLeases(null).with(UUID.randomUUID(), Duration.ofSeconds(5), NOW);
        assertTrue(leases.isAnyActive(NOW.plusMillis(4999)));
        assertFalse(leases.isAnyActive(NOW.plusSeconds(5)));
    }

    @Test
    void theLastReleaseLeavesOneEntryThatIsNotActive() {
        UUID last = UUID.randomUUID();
        Instant later = NOW.plusSeconds(5);
        ScheduleLeases leases =
            new ScheduleLeases(null).with(UUID.randomUUID(), Duration.ofSeconds(5), NOW).with(last, Duration.ZERO, later);
        assertEquals(new ScheduleLeases(last + "=" + later), leases);
        assertFalse(leases.isAnyActive(later));
        assertFalse(leases.with(UUID.randomUUID(), Duration.ofSeconds(1), later).text().contains(last.toString()));
    }

    @Test
    void aReleaseWithoutAnyLeaseLeavesNothing() {
        assertEquals(new ScheduleLeases(null), new ScheduleLeases(null).with(UUID.randomUUID(), Duration.ZERO, NOW));
    }

    @Test
    void ofTooManyLeasesTheShortestIsForgotten() {
        UUID shortest = UUID.randomUUID();
        ScheduleLeases leases = new ScheduleLeases(null).with(shortest, Duration.ofSeconds(1), NOW);
        for (int i = 1; i < ScheduleLeases.MAX_STORED; i++) {
            leases = leases.with(UUID.randomUUID(), Duration.ofSeconds(2), NOW);
        }
        assertTrue(leases.text().contains(shortest.toString()));
        assertFalse(leases.with(UUID.randomUUID(), Duration.ofSeconds(2), NOW).text().contains(shortest.toString()));
    }
}
