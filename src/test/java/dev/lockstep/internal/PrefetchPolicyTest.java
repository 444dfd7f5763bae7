package dev.lockstep.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrefetchPolicyTest {
    private static final long MILLI = 1_000_000;

    /** Overflows during the tests, as {@code System.nanoTime} may. */
    private long now = Long.MAX_VALUE - MILLI;
    private final PrefetchPolicy policy = new PrefetchPolicy(Duration.ofMillis(250), () -> now);

    @Test
    void aNewConsumerPrefetchesNothing() {
        assertTrue(policy.isLow(0, 4));
        assertEquals(0, policy.prefetchCount(0, 4));
        assertEquals(1, policy.messagesPerTimeSlice());
    }

    @Test
    void prefetchesWhatWasCompletedInTheLast50Millis() {
        policy.recordCompleted(40);
        now += 50 * MILLI;
        policy.recordCompleted(2);
        assertEquals(42, policy.prefetchCount(0, 4));
        now++;
        assertEquals(2, policy.prefetchCount(0, 4));
    }

    @ParameterizedTest
    @CsvSource({"21, 0", "20, 40", "0, 40"})
    void refillsWhenHalfIsLeft(int waiting, int count) {
        policy.recordCompleted(40);
        assertEquals(count, policy.prefetchCount(waiting, 4));
        assertEquals(count > 0, policy.isLow(waiting, 4));
    }

    @ParameterizedTest
    @CsvSource({"999, 999", "1000, 1000", "1001, 1000"})
    void prefetchesAtMost1000(int completed, int count) {
        policy.recordCompleted(completed);
        assertEquals(count, policy.prefetchCount(0, 1));
    }

    @Test
    void slowMessagesThatEndTogetherAreNoHighRate() {
        policy.recordCompleted(16, 16_000 * MILLI);
        assertEquals(0, policy.prefetchCount(0, 19));
        assertEquals(1, policy.prefetchCount(0, 20));
        assertEquals(1, policy.messagesPerTimeSlice());
    }

    @Test
    void aTimeSliceFollowsTheAverageTimePerMessage() {
        policy.recordCompleted(40, 200 * MILLI);
        assertEquals(20, policy.messagesPerTimeSlice());
        policy.recordCompleted(1, 25 * MILLI);
        assertEquals(10, policy.messagesPerTimeSlice());
    }

    @Test
    void aMessageIsStaleAfterItsMaxWait() {
        long fetchedAt = policy.now();
        now += 250 * MILLI;
        assertFalse(policy.isStale(fetchedAt));
        now++;
        assertTrue(policy.isStale(fetchedAt));
    }

    @Test
    void aMessageExpiresAfterItsTimeToLive() {
        assertFalse(PrefetchPolicy.hasExpired(100 * MILLI, 100));
        assertTrue(PrefetchPolicy.hasExpired(100 * MILLI + 1, 100));
        assertFalse(PrefetchPolicy.hasExpired(Long.MAX_VALUE, 0));
    }

    @Test
    void aMessageDoesNotExpireOnItsWayToAnIdleThread() {
        assertFalse(PrefetchPolicy.hasExpired(20 * MILLI, 1));
        assertTrue(PrefetchPolicy.hasExpired(20 * MILLI + 1, 1));
    }
}
