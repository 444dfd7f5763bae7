package dev.lockstep.platform.wake;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class OlderHeartbeatsTest {
    private static final long SILENCE = OlderHeartbeats.SILENCE.toNanos();

    private final List<Boolean> reports = new ArrayList<>();
    private final OlderHeartbeats heartbeats = new OlderHeartbeats(0, reports::add);
    private final String current = new Nodes().self();

    @Test
    void concludesNothingBeforeItHasListenedLongEnough() {
        heartbeats.heard(current, SILENCE);
        assertEquals(List.of(), reports);

        heartbeats.heard(current, SILENCE + 1);
        assertEquals(List.of(false), reports);
    }

    @Test
    void anOlderNodeCountsAtOnceAndUntilItIsSilent() {
        heartbeats.heard(UUID.randomUUID().toString(), 2 * SILENCE);
        heartbeats.heard(current, 3 * SILENCE);
        assertEquals(List.of(true), reports);

        heartbeats.heard(current, 3 * SILENCE + 1);
        assertEquals(List.of(true, false), reports);
    }
}
