package dev.lockstep.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SharingPauseTest {
    private long now;
    private final SharingPause pause = new SharingPause(() -> now);

    @Test
    void aCallThatDecidesMostOfItsStepsPausesNothing() {
        pause.noteCall(8, 5);
        assertFalse(pause.isOn());
    }

    @Test
    void thePauseDoublesUpToItsLimitUntilACallSucceeds() {
        assertEquals(List.of(10L, 20L, 40L, 80L, 160L, 320L, 640L, 1280L, 2560L, 5000L, 5000L),
            Stream.generate(this::millisAfterAFailure).limit(11).toList());

        pause.noteCall(2, 2);
        assertEquals(10, millisAfterAFailure());
    }

    @Test
    void callsThatFailTogetherCountOnce() {
        pause.noteCall(8, 0);
        assertEquals(10, millisAfterAFailure());
        assertEquals(20, millisAfterAFailure());
    }

    private long millisAfterAFailure() {
        pause.noteCall(8, 4);
        long millis = 0;
        for (; pause.isOn(); millis++) {
            now += Duration.ofMillis(1).toNanos();
        }
        return millis;
    }
}
