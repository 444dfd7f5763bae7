package dev.lockstep.client.internal.consumer;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class TimedOutCallsTest {
    private final TimedOutCalls calls = new TimedOutCalls();

    private String warningAt(int second) {
        return calls.newWarning(TimeUnit.SECONDS.toNanos(second)).orElse("");
    }

    private static void repeat(int times, Runnable action) {
        IntStream.range(0, times).forEach(any -> action.run());
    }

    @Test
    void callsThatPileUpGetOneWarningWithTheRemedyAndOneAtTheLimit() {
        assertEquals("", warningAt(0));
        repeat(3, calls::add);
        assertTrue(warningAt(2).contains("query timeout"));
        assertEquals("", warningAt(60));
        repeat(97, calls::add);
        assertTrue(warningAt(61).contains("takes no messages"));
        assertEquals("", warningAt(62));
    }

    @Test
    void callsThatTimeOutTogetherAndReturnGetNone() {
        assertEquals("", warningAt(0));
        repeat(50, calls::add);
        assertEquals("", warningAt(1));
        repeat(48, calls::remove);
        assertEquals("", warningAt(60));
    }
}
