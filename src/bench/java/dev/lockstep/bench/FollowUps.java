package dev.lockstep.bench;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.BitSet;
import org.jspecify.annotations.NullMarked;

/** Checks that each message of a scenario has exactly one follow-up. */
@NullMarked
final class FollowUps {
    private final int messages;
    private final BitSet seen = new BitSet();
    private int repeated;
    private int foreign;

    /** The messages have the numbers 0 to {@code messages - 1}. */
    FollowUps(int messages) {
        this.messages = messages;
    }

    void add(String payload) {
        int number = StepLoad.numberIn(payload);
        if (number >= messages || !payload.equals(StepLoad.payload(number))) {
            foreign++;
        } else if (seen.get(number)) {
            repeated++;
        } else {
            seen.set(number);
        }
    }

    void assertEachOnce() {
        assertEquals("0 missing, 0 repeated, 0 foreign",
            "%d missing, %d repeated, %d foreign".formatted(messages - seen.cardinality(), repeated, foreign), "follow-ups of " + messages);
    }
}
