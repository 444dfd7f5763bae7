package dev.lockstep.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HotPartitionDetectorTest {
    private final HotPartitionDetector slots = new HotPartitionDetector();

    @ParameterizedTest
    @CsvSource({"p, 4, 4, 3000, true", "p, 4, 4, 2999, false", "p, 3, 4, 3000, false", "p, 9, 1, 3000, false", "other, 9, 4, 3000, false"})
    void advisesIfOnePartitionHasWorkForAllSlots(String partition, long waiting, int concurrency, long millis, boolean advised) {
        slots.note("p", 100, concurrency, 0);
        assertEquals(advised, slots.note(partition, waiting, concurrency, millis * 1_000_000));
        assertEquals(advised, slots.advice("The").isPresent());
    }

    @Test
    void warnsOnceInTenMinutes() {
        assertEquals(List.of(false, true, false, true),
            Stream.of(0, 3, 602, 603).map(second -> slots.note("p", 9, 2, TimeUnit.SECONDS.toNanos(second))).toList());
    }
}
