package dev.lockstep.observe;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.observe.ReadingBudget.Part;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

class ReadingBudgetTest {
    private final AtomicLong clock = new AtomicLong(-5000);
    private final ReadingBudget budget = new ReadingBudget(clock::get);

    @Test
    void oneSlowReadDoesNotKeepTheFiguresOld() {
        round(Part.BACKLOGS, 10);
        round(Part.BACKLOGS, 10_000);

        assertTrue(budget.allowsRound(2));
    }

    @Test
    void readsThatStaySlowTakeTheirShareOfTheTime() {
        round(Part.BACKLOGS, 100);
        round(Part.BACKLOGS, 100);

        clock.addAndGet(4899);
        assertFalse(budget.allowsRound(2));
        assertTrue(budget.allowsRound(3));
        clock.incrementAndGet();
        assertTrue(budget.allowsRound(2));
    }

    @Test
    void aQuickPartDoesNotExcuseASlowOne() {
        round(Part.BACKLOGS, 100);
        round(Part.TIMERS, 1);
        round(Part.BACKLOGS, 100);
        budget.read(Part.TIMERS, () -> clock.addAndGet(1));

        clock.addAndGet(4948);
        assertFalse(budget.allowsRound(2));
        clock.incrementAndGet();
        assertTrue(budget.allowsRound(2));
    }

    @Test
    void readsThatKeepTimingOutGetAPause() {
        for (int i = 0; i < 2; i++) {
            assertTrue(budget.allowsRound(2));
            budget.beginRound();
            assertThrows(IllegalStateException.class, () -> budget.read(Part.BACKLOGS, () -> {
                clock.addAndGet(30_000);
                throw new IllegalStateException("timeout");
            }));
        }

        clock.addAndGet(119_999);
        assertFalse(budget.allowsRound(2));
        clock.incrementAndGet();
        assertTrue(budget.allowsRound(2));
    }

    private void round(Part part, long takes) {
        budget.beginRound();
        budget.read(part, () -> clock.addAndGet(takes));
    }
}
