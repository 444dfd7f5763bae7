package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.append.Arrival;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CompleterTest {
    private final CompletableFuture<Boolean> appended = new CompletableFuture<>();
    private final List<Throwable> failures = new ArrayList<>();
    private final AtomicInteger hurried = new AtomicInteger();

    private Arrival arrival(boolean endsDetours) {
        return new Arrival() {
            @Override
            public CompletableFuture<?> done() {
                return appended;
            }

            @Override
            public void hurry() {
                hurried.incrementAndGet();
            }

            @Override
            public boolean endsDetours() {
                return endsDetours;
            }
        };
    }

    @ParameterizedTest
    @CsvSource({"1, 1", "2, 16"})
    void aSlotWaitsWhileTooManyReportsArePending(int slots, int most) throws InterruptedException {
        Completer completer = new Completer(Runnable::run, () -> slots, failures::add);
        AtomicInteger accepted = new AtomicInteger();
        AtomicInteger reported = new AtomicInteger();
        Thread slot = new Thread(() -> {
            do {
                completer.after(arrival(false), reported::incrementAndGet);
            } while (accepted.incrementAndGet() <= most);
        });
        slot.start();
        Awaitility.await().until(() -> slot.getState() == Thread.State.WAITING);
        assertEquals(most, accepted.get());
        assertEquals(most, hurried.get());

        appended.complete(true);
        slot.join();
        assertEquals(most + 1, reported.get());
    }

    @Test
    void aBurstOfReportsTakesOneThreadForEachSlotAndOutlastsTheirFailures() {
        List<Runnable> threads = new ArrayList<>();
        Completer completer = new Completer(threads::add, () -> 2, failures::add);
        for (int i = 0; i < 10; i++) {
            completer.after(arrival(false), () -> {
                throw new IllegalStateException();
            });
        }
        appended.complete(true);
        assertEquals(0, hurried.get());
        assertEquals(2, threads.size());
        assertFalse(completer.isDone());

        threads.get(0).run();
        assertEquals(9, failures.size());
        threads.get(1).run();
        assertTrue(completer.isDone());
    }
}
