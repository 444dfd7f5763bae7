package dev.lockstep.platform.wake;

import static dev.lockstep.platform.upgrade.OlderFormat.FOUR;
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
        assertEquals(Map.of(TWO, false, THREE, false, FOUR, false), reports);
    }

    @ParameterizedTest
    @CsvSource({"'', TWO, THREE, FOUR", "3@, THREE, TWO, FOUR", "4@, FOUR, TWO, THREE"})
    void anOlderNodeCountsForItsFormatAtOnceAndUntilItIsSilent(String prefix, OlderFormat format, OlderFormat other, OlderFormat third) {
        heartbeats.heard(prefix + UUID.randomUUID(), 2 * SILENCE);
        heartbeats.heard(current, 3 * SILENCE);
        assertEquals(Map.of(format, true, other, false, third, false), reports);

        heartbeats.heard(current, 3 * SILENCE + 1);
        assertEquals(Map.of(format, false, other, false, third, false), reports);
    }
}
