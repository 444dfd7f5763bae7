package dev.lockstep.queues;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PickerTest {
    private static final int POLLS = 400;

    private final AtomicLong millis = new AtomicLong();
    private final AtomicLong looks = new AtomicLong();

    @Test
    void restsBetweenSlowLooksAtFinishedPartitions() {
        poll(1, 2000);

        assertTrue(looks.get() > 2 && looks.get() < 10, looks + " looks");
    }

    @ParameterizedTest
    @CsvSource({"1, 150", "2000, 2000"})
    void looksAtEachPollIfThatIsQuickOrIfAllIsSlow(long ofDefault, long ofNamed) {
        poll(ofDefault, ofNamed);

        assertTrue(looks.get() >= POLLS, looks + " looks");
    }

    private void poll(long ofDefault, long ofNamed) {
        Picker picker = new Picker("orders", page -> {
            millis.addAndGet(page.isOfDefault() ? ofDefault : ofNamed);
            looks.addAndGet(page.isOfDefault() ? 0 : 1);
            return List.of();
        }, head -> true, () -> TimeUnit.MILLISECONDS.toNanos(millis.get()));
        for (int i = 0; i < POLLS; i++) {
            assertEquals(Optional.empty(), picker.next((partition, offsets) -> Optional.of(0L), offset -> offset));
            millis.addAndGet(250);
        }
    }
}
