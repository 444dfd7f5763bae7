package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BackOffTest {
    private long seconds = -1000;
    private final BackOff backOff = new BackOff(() -> TimeUnit.SECONDS.toNanos(seconds));

    @Test
    void aHandlerWithoutAFailureDoesNotPause() {
        assertFalse(backOff.isPausing());
    }

    @Test
    void thePausesGrowToAMinute() {
        assertEquals(List.of(1L, 1L, 2L, 4L, 8L, 16L, 32L, 60L, 60L), Stream.generate(this::failAndWait).limit(9).toList());
    }

    @Test
    void aMinuteWithoutAFailureStartsAnew() {
        assertEquals(List.of(1L, 1L, 2L, 4L), Stream.generate(this::failAndWait).limit(4).toList());
        seconds += 60;
        assertEquals(1, failAndWait());
    }

    private long failAndWait() {
        long start = seconds;
        backOff.noteFailure();
        while (backOff.isPausing()) {
            seconds++;
        }
        return seconds - start;
    }
}
