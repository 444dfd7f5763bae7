package dev.lockstep.testing;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

class PatientWaitsTest {
    @BeforeAll
    static void setDefaults() {
        PatientWaits.set();
    }

    @Test
    void waitsForWhatIsNotThereYet() {
        Iterator<List<Long>> reads = List.of(List.<Long>of(), Arrays.asList((Long) null), List.of(1L), List.of(2L)).iterator();
        await().until(() -> reads.next().get(0) == 1);
        assertEquals(List.of(2L), reads.next());
    }

    @Test
    void endsAtAnyOtherException() {
        assertThrows(NumberFormatException.class, () -> await().until(() -> Integer.parseInt("one") == 1));
    }
}
