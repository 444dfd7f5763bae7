package dev.lockstep.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class RecentCallersTest {
    private long now;
    private final RecentCallers callers = new RecentCallers(() -> now);

    @Test
    void remembersThreadsThatHaveLeftForAMoment() {
        IntStream.range(0, 5).forEach(_ -> callers.enter());
        IntStream.range(0, 5).forEach(_ -> callers.leave());

        now = RecentCallers.MEMORY.toNanos();
        callers.enter();
        assertEquals(5, callers.most());

        now++;
        callers.enter();
        assertEquals(2, callers.most());
    }
}
