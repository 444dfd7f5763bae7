package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import jakarta.transaction.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeadlineTest {
    private final List<String> done = new ArrayList<>();
    private final Deadline deadline = new Deadline();

    private void start() {
        deadline.start(2, () -> done.add(Thread.currentThread().isInterrupted() ? "asked too late" : "asked"),
            () -> done.add("disconnected"), timeout -> done.add("settled"));
    }

    private void expire() {
        deadline.expire(() -> done.add("freed"));
    }

    @Test
    void isDueAfterItsSeconds() {
        long before = System.nanoTime();
        start();

        assertFalse(deadline.isDue(before + TimeUnit.SECONDS.toNanos(2) - 1));
        assertTrue(deadline.isDue(System.nanoTime() + TimeUnit.SECONDS.toNanos(2)));
    }

    @Test
    void doesNotExpireOnceItIsMet() {
        start();
        assertTrue(deadline.meet());

        expire();
        deadline.afterCompletion(Status.STATUS_COMMITTED);

        assertFalse(Thread.interrupted());
        assertEquals(List.of(), done);
    }

    @Test
    void expiresOnceAndFreesTheSlotWhenTheTransactionHasEnded() {
        start();
        expire();
        expire();

        assertTrue(Thread.currentThread().isInterrupted());
        assertFalse(deadline.meet());
        assertFalse(Thread.interrupted());
        assertFalse(deadline.unlessExpired(() -> done.add("took another")));
        assertEquals(List.of("asked", "disconnected", "settled"), done);
        deadline.afterCompletion(Status.STATUS_ROLLEDBACK);
        assertEquals(List.of("asked", "disconnected", "settled", "freed"), done);
    }

    @Test
    void leavesAConnectionAloneThatIsBackInThePool() {
        start();
        deadline.afterCompletion(Status.STATUS_ROLLEDBACK);
        expire();

        assertFalse(deadline.meet());
        assertEquals(List.of("asked", "settled", "freed"), done);
    }

    @Test
    void aHundredThreadsThatDoNotReturnAreTooMany() {
        OverdueThreads overdue = new OverdueThreads();
        IntStream.range(0, 100).forEach(any -> overdue.add());
        assertTrue(overdue.areTooMany() && overdue.advice().isPresent());

        overdue.remove();
        assertFalse(overdue.areTooMany() || overdue.advice().isPresent());
    }
}
