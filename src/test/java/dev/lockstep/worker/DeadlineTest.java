package dev.lockstep.worker;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.internal.CallState;
import jakarta.transaction.Status;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DeadlineTest {
    private static final String TIMED_OUT = "the handler timed out after 2 s";

    private final List<String> done = new ArrayList<>();
    private final CallState call = new CallState();
    private final Deadline deadline = deadline(Duration.ofSeconds(2));

    private Deadline deadline(Duration timeout) {
        return new Deadline(call, timeout, Optional.empty(), new Deadline.Takeover(late -> Disposition.abandoned(late.getMessage()),
            any -> done.add(call.isStopRequested() && !Thread.currentThread().isInterrupted() ? "disconnected" : "in the wrong order"),
            disposition -> done.add(disposition.reason())));
    }

    private void expire() {
        deadline.expire(() -> done.add("freed"));
    }

    @Test
    void isDueAfterItsTimeoutIfItHasOne() {
        await().until(deadline(Duration.ofMillis(1))::isDue);
        assertFalse(deadline(Duration.ofHours(1)).isDue());
        assertFalse(deadline(Duration.ZERO).isDue());
    }

    @Test
    void aFinishedCallIsRescuedOnceAndOnlyIfItsEndIsLate() {
        Deadline late = deadline(Duration.ofMillis(1));
        Deadline ended = deadline(Duration.ofMillis(1));
        List<Deadline> all = List.of(late, ended, deadline(Duration.ofHours(1)), deadline(Duration.ZERO));
        all.forEach(one -> one.watchEnd(() -> { }));
        assertTrue(call.finish());
        ended.endWatch();
        await().until(() -> late.dueRescue().isPresent());
        assertTrue(all.stream().allMatch(one -> one.dueRescue().isEmpty()));
    }

    @Test
    void leavesAFinishedCallAlone() {
        assertTrue(call.finish());

        expire();
        deadline.cutOff(() -> done.add("freed"));
        deadline.afterCompletion(Status.STATUS_COMMITTED);

        assertFalse(Thread.interrupted());
        assertEquals(List.of(), done);
    }

    @Test
    void expiresOnceAndFreesTheSlotWhenTheTransactionHasEnded() {
        expire();
        expire();

        assertTrue(Thread.currentThread().isInterrupted());
        assertFalse(call.finish());
        assertFalse(Thread.interrupted());
        assertEquals(List.of("disconnected", TIMED_OUT), done);
        deadline.afterCompletion(Status.STATUS_ROLLEDBACK);
        assertEquals(List.of("disconnected", TIMED_OUT, "freed"), done);
    }

    @Test
    void leavesAConnectionAloneThatIsBackInThePool() {
        deadline.afterCompletion(Status.STATUS_ROLLEDBACK);
        expire();

        assertFalse(call.finish());
        assertEquals(List.of(TIMED_OUT, "freed"), done);
    }

    @Test
    void aCallThatAStopHasCutOffCannotFinishAndIsOverdueUntilItReturns() {
        deadline.cutOff(() -> done.add("freed"));

        assertFalse(call.finish());
        assertEquals(List.of("disconnected", "stopped"), done);
        assertTrue(deadline.isOverdue());
        deadline.markReturned();
        assertFalse(deadline.isOverdue());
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
