package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.lockstep.internal.PrefetchPolicy;
import dev.lockstep.internal.SlotTurns;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SlotTurnsTest {
    private static final long SLICE = PrefetchPolicy.TIME_SLICE.toNanos();

    private final AtomicLong now = new AtomicLong();
    private final SlotTurns turns = new SlotTurns(now::get);
    private final List<Integer> begun = new ArrayList<>();

    private SlotTurns.Turn ask(int slot) {
        return ask(slot, 1).get(0);
    }

    /** All slots of a new bean ask. */
    private List<SlotTurns.Turn> ask(int number, int slots) {
        SlotTurns.Bean bean = turns.newBean("bean" + number, "queue");
        List<SlotTurns.Turn> all = IntStream.range(0, slots).mapToObj(slot -> bean.newTurn(() -> begun.add(number))).toList();
        all.forEach(SlotTurns.Turn::ask);
        return all;
    }

    @Test
    void withoutALimitNobodyWaitsOrYields() {
        List<SlotTurns.Turn> all = IntStream.range(0, 2000).mapToObj(this::ask).toList();
        now.addAndGet(SLICE);

        assertEquals(2000, begun.size());
        assertTrue(all.stream().allMatch(SlotTurns.Turn::mayGoOn));
    }

    @Test
    void aSlotYieldsOnlyToOneThatWaits() {
        turns.setLimit(1);
        SlotTurns.Turn first = ask(1);
        now.addAndGet(SLICE);
        assertTrue(first.mayGoOn());

        SlotTurns.Turn second = ask(2);
        assertFalse(first.mayGoOn());

        first.end();
        now.addAndGet(SLICE);
        assertTrue(second.mayGoOn());
        assertFalse(first.mayGoOn());
    }

    @Test
    void aTurnLastsForATimeSliceWhileOthersWait() {
        turns.setLimit(1);
        SlotTurns.Turn first = ask(1);
        SlotTurns.Turn second = ask(2);
        ask(3);

        now.addAndGet(SLICE - 1);
        assertTrue(first.mayGoOn());
        now.incrementAndGet();
        assertFalse(first.mayGoOn());

        first.end();
        assertTrue(second.mayGoOn(), "its wait does not count");
    }

    @Test
    void beansThatHangLeaveAThirdToThoseThatHoldNone() {
        turns.setLimit(21);
        IntStream.range(0, 4).forEach(bean -> ask(bean, 4));
        assertEquals(14, begun.size());

        begun.clear();
        IntStream.range(4, 12).forEach(bean -> ask(bean, 4));
        assertEquals(List.of(4, 5, 6, 7, 8, 9, 10), begun);
    }

    @Test
    void noMoreTurnsAreKeptThanOtherBeansCanUse() {
        turns.setLimit(9, 1);
        ask(1, 10);
        assertEquals(8, begun.size());

        turns.setLimit(9, 0);
        assertEquals(9, begun.size());
    }

    @Test
    void aCancelledTurnLeavesTheLineOrMakesRoomOnce() {
        turns.setLimit(1);
        SlotTurns.Turn running = ask(1);
        SlotTurns.Turn gone = ask(2);
        List<SlotTurns.Turn> two = ask(3, 2);
        ask(4);

        List.of(gone, two.get(0), running, running, gone).forEach(SlotTurns.Turn::cancel);
        assertEquals(List.of(1, 3), begun);
        assertEquals("bean3 (1)", turns.holders());
    }

    @Test
    void aBeanGetsAllItsTurnsOnceOthersLeaveRoom() {
        turns.setLimit(6);
        List<SlotTurns.Turn> first = ask(1, 4);
        ask(2, 4);
        assertEquals(List.of(1, 1, 1, 1, 2), begun);

        first.forEach(SlotTurns.Turn::end);
        assertEquals(List.of(1, 1, 1, 1, 2, 2, 2, 2), begun);
    }

    @Test
    void aBeanWaitsBehindOtherBeansAndNotBehindAllTheirSlots() {
        turns.setLimit(1);
        List<SlotTurns.Turn> first = ask(1, 4);
        List<SlotTurns.Turn> second = ask(2, 4);
        SlotTurns.Turn third = ask(3);

        List.of(first.get(0), second.get(0), third).forEach(SlotTurns.Turn::end);
        assertEquals(List.of(1, 2, 3, 1), begun);
    }

    @Test
    void namesTheHoldersWhileABeanHasLongHadNoTurn() {
        turns.setLimit(3);
        ask(1, 4);
        SlotTurns.Turn brief = ask(2);
        now.addAndGet(SlotTurns.LONG_WAIT.toNanos());
        assertEquals(Optional.empty(), turns.longWait(), "a bean that has turns only waits for more");

        ask(3);
        now.addAndGet(SlotTurns.LONG_WAIT.toNanos() - 1);
        assertEquals(Optional.empty(), turns.longWait());
        now.incrementAndGet();
        String text = TurnShortage.of(turns.longWait().orElseThrow()).text();
        assertTrue(text.startsWith("The bean bean3 has waited for a turn for 10 seconds. The turns are held by bean1 (2), bean2 (1)."),
            text);

        brief.end();
        assertEquals(Optional.empty(), turns.longWait());
    }

    /** Each bean has one slot. The model is a list of those that run, and a list of those that wait. */
    @Test
    void randomCallsAgreeWithALine() {
        Random random = new Random(1);
        List<SlotTurns.Turn> all = new ArrayList<>(List.of(ask(0)));
        List<Integer> running = new ArrayList<>(List.of(0));
        List<Integer> line = new ArrayList<>();
        int limit = SlotTurns.UNLIMITED;
        for (int step = 0; step < 20_000; step++) {
            begun.clear();
            List<Integer> expected = new ArrayList<>();
            Integer recent = all.size() - 1 - random.nextInt(Math.min(all.size(), 12));
            switch (random.nextInt(8)) {
                case 0 -> {
                    limit = 1 + random.nextInt(6);
                    turns.setLimit(limit);
                }
                case 1 -> {
                    all.get(recent).skipLine();
                    if (line.remove(recent)) {
                        expected.add(recent);
                    }
                }
                case 2, 3, 4 -> {
                    line.add(all.size());
                    all.add(ask(all.size()));
                }
                default -> {
                    Integer ending = running.isEmpty() || random.nextInt(8) == 0 ? recent : running.get(0);
                    all.get(ending).end();
                    running.remove(ending);
                }
            }
            while (running.size() + expected.size() < limit && !line.isEmpty()) {
                expected.add(line.remove(0));
            }
            running.addAll(expected);
            assertEquals(expected, begun, "step " + step);
        }
    }
}
