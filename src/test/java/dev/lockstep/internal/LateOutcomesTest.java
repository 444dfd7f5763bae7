package dev.lockstep.internal;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Optional;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;

class LateOutcomesTest {
    private final LateOutcomes<String> late = new LateOutcomes<>();

    @Test
    void onlyALaterAttemptGetsAnOutcomeAndOnlyOnce() {
        late.keep("a", 1, "failed");
        late.keep("b", 3, "failed");

        assertEquals(Optional.of("failed"), late.takeBefore("a", 2));
        assertEquals(Optional.empty(), late.takeBefore("a", 3));
        assertEquals(Optional.empty(), late.takeBefore("b", 1));
    }

    @Test
    void aDeliveryThatOvertakesTheReportWaitsForIt() throws Exception {
        Runnable ended = late.begin("a", 1);
        FutureTask<Optional<String>> next = new FutureTask<>(() -> late.takeBefore("a", 2));
        Thread other = new Thread(next);
        other.start();
        await().until(() -> other.getState() == Thread.State.WAITING);

        late.keep("a", 1, "failed");
        ended.run();

        assertEquals(Optional.of("failed"), next.get());
    }
}
