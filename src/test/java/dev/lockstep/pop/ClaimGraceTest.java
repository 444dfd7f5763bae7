package dev.lockstep.pop;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ClaimGraceTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"wait=12 | 10", "respond-async, Wait = 9; x=1 | 7", "wait=1 | 3", " | 3", "wait=soon | 3",
        "wait=-9 | 3", "await=60 | 3", "wait=99999999999999999999 | 3"})
    void aClientCanOnlyLengthenTheGrace(String preferences, long seconds) {
        assertEquals(Duration.ofSeconds(seconds), ClaimGrace.of(Stream.ofNullable(preferences).toList(), 2000));
    }

    @Test
    void theFirstWaitOfAllLinesCounts() {
        assertEquals(Duration.ofSeconds(10), ClaimGrace.of(List.of("respond-async", "wait=12", "wait=40"), 2000));
    }
}
