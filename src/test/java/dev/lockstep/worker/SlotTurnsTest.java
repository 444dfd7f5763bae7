package dev.lockstep.worker;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class SlotTurnsTest {
    private final SlotTurns turns = new SlotTurns();
    private final List<Integer> begun = new ArrayList<>();

    private SlotTurns.Turn ask(int slot) {
        SlotTurns.Turn turn = turns.newTurn(() -> begun.add(slot));
        turn.ask();
        return turn;
    }

    @Test
    void withoutALimitNobodyWaitsOrYields() {
        List<SlotTurns.Turn> all = IntStream.range(0, 2000).mapToObj(this::ask).toList();

        assertEquals(2000, begun.size());
        assertTrue(all.stream().allMatch(SlotTurns.Turn::mayGoOn));
    }

    @Test
    void aSlotYieldsOnlyToOneThatWaits() {
        turns.setLimit(1);
        SlotTurns.Turn first = ask(1);
        assertTrue(first.mayGoOn());

        SlotTurns.Turn second = ask(2);
        assertFalse(first.mayGoOn());

        first.end();
        assertTrue(second.mayGoOn());
        assertFalse(first.mayGoOn());
    }

    /** The model is a list of those that run, and a list of those that wait. */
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
