package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.internal.CallState;
import dev.lockstep.worker.spi.Message;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class HandlerActivityTest {
    private static final long LONG = HandlerActivity.LONG_CALL.toNanos();

    private final HandlerActivity activity = new HandlerActivity();
    private final Message message = new Message(UUID.randomUUID(), "t1", null, "orders", "p", 1, 0, "1", null, Instant.EPOCH, null);

    private List<String> warningsAt(long nanoTime) {
        List<String> warnings = new ArrayList<>();
        activity.warnOfLongCalls(nanoTime, (text, stack) -> {
            assertTrue(Stream.of(stack.getStackTrace()).anyMatch(frame -> frame.getMethodName().equals("during")));
            warnings.add(text);
        });
        return warnings;
    }

    @Test
    void warnsOnceOfACallThatRunsForFiveMinutes() {
        long before = System.nanoTime();
        activity.during(message, 2, new CallState(), () -> {
            assertEquals(List.of(), warningsAt(before + LONG - 1));
            assertEquals(List.of("queue orders, partition p, message t1, attempt 2: the call has not returned for 5 minutes"),
                warningsAt(System.nanoTime() + LONG));
            assertEquals(List.of(), warningsAt(System.nanoTime() + 2 * LONG));
            return true;
        });
    }

    @Test
    void doesNotWarnOfACallThatHasReturned() {
        activity.during(message, 1, new CallState(), () -> true);
        assertEquals(List.of(), warningsAt(System.nanoTime() + LONG));
    }
}
