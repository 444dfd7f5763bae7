package dev.lockstep.platform.database;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RareNeedsTest {
    /** Near the end of the range, which {@link System#nanoTime()} may pass. */
    private final AtomicLong nanos = new AtomicLong(Long.MAX_VALUE - 1);
    private final RareNeeds<Integer> needs = new RareNeeds<>(nanos::get);

    @Test
    void expectsANeedOfTheSameKeyForAWhile() {
        assertFalse(needs.isExpected(1));
        needs.note(1);
        nanos.addAndGet(RareNeeds.MEMORY.toNanos() - 1);
        assertTrue(needs.isExpected(1));
        assertFalse(needs.isExpected(2));
        nanos.incrementAndGet();
        assertFalse(needs.isExpected(1));
        needs.note(1);
        assertTrue(needs.isExpected(1));
    }

    @Test
    void forgetsOthersOnlyForOneKeyTooMany() {
        IntStream.range(0, RareNeeds.MAX_KEYS).forEach(needs::note);
        needs.note(1);
        assertTrue(needs.isExpected(0));
        needs.note(RareNeeds.MAX_KEYS);
        assertFalse(needs.isExpected(0));
        assertTrue(needs.isExpected(RareNeeds.MAX_KEYS));
    }
}
