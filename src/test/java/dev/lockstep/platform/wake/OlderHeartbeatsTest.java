package dev.lockstep.platform.wake;

import static dev.lockstep.platform.upgrade.OlderFormat.EIGHT;
import static dev.lockstep.platform.upgrade.OlderFormat.FIVE;
import static dev.lockstep.platform.upgrade.OlderFormat.FOUR;
import static dev.lockstep.platform.upgrade.OlderFormat.NINE;
import static dev.lockstep.platform.upgrade.OlderFormat.SEVEN;
import static dev.lockstep.platform.upgrade.OlderFormat.SIX;
import static dev.lockstep.platform.upgrade.OlderFormat.TEN;
import static dev.lockstep.platform.upgrade.OlderFormat.THREE;
import static dev.lockstep.platform.upgrade.OlderFormat.TWO;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.lockstep.platform.upgrade.OlderFormat;
import java.util.HashMap;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OlderHeartbeatsTest {
    private static final long SILENCE = OlderHeartbeats.SILENCE.toNanos();

    private final Map<OlderFormat, Boolean> reports = new HashMap<>();
    private final OlderHeartbeats heartbeats = new OlderHeartbeats(0, reports::put);
    private final String current = new Nodes().self();

    @Test
    void concludesNothingBeforeItHasListenedLongEnough() {
        heartbeats.heard(current, SILENCE);
        assertEquals(Map.of(), reports);

        heartbeats.heard(current, SILENCE + 1);
        assertEquals(Map.of(TWO, false, THREE, false, FOUR, false, FIVE, false, SIX, false, SEVEN, false, EIGHT, false, NINE, false,
            TEN, false), reports);
    }

    @ParameterizedTest
    @CsvSource({"'', TWO", "3@, THREE", "4@, FOUR", "5@, FIVE", "6@, SIX", "7@, SEVEN", "8@, EIGHT", "9@, NINE", "10@, TEN"})
    void anOlderNodeCountsForItsFormatAtOnceAndUntilItIsSilent(String prefix, OlderFormat format) {
        heartbeats.heard(prefix + UUID.randomUUID(), 2 * SILENCE);
        heartbeats.heard(current, 3 * SILENCE);
        assertEquals(Map.of(TWO, format == TWO, THREE, format == THREE, FOUR, format == FOUR, FIVE, format == FIVE,
            SIX, format == SIX, SEVEN, format == SEVEN, EIGHT, format == EIGHT, NINE, format == NINE, TEN, format == TEN), reports);

        heartbeats.heard(current, 3 * SILENCE + 1);
        assertEquals(Map.of(TWO, false, THREE, false, FOUR, false, FIVE, false, SIX, false, SEVEN, false, EIGHT, false, NINE, false,
            TEN, false), reports);
    }
}
