package dev.lockstep.model;

import dev.lockstep.testing.relay.Fate;
import java.time.Duration;

/**
 * What happens to one commit.
 *
 * @param hold how long the commit, its answer or the new connections wait
 */
record Mishap(Fate fate, Duration hold) {
    /** Mostly brief. The longer ones outlast the timeout of a parked pop, and then the time that its claim gets beyond that. */
    static Mishap draw(Dice dice) {
        long millis = dice.percent(85) ? dice.of(10, 10, 50, 400) : dice.of(1200, 1200, 1200, 4500);
        return new Mishap(dice.of(Fate.values()), Duration.ofMillis(millis));
    }

    @Override
    public String toString() {
        return fate + (fate == Fate.LOST || fate == Fate.ANSWER_LOST ? "" : " for " + hold.toMillis() + " ms");
    }
}
