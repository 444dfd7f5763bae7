package dev.lockstep.model;

import dev.lockstep.testing.relay.Fate;
import java.time.Duration;

/**
 * What happens to one commit.
 *
 * @param hold how long the commit, its answer or the new connections wait
 */
record Mishap(Fate fate, Duration hold) {
    /**
     * Most delays are brief. Longer ones outlast the timeout of a long poll, and the longest also outlast the grace period of its claim.
     */
    static Mishap draw(Dice dice) {
        long millis = dice.percent(85) ? dice.of(10, 10, 50, 400) : dice.of(1200, 1200, 1200, 4500);
        return new Mishap(dice.of(Fate.values()), Duration.ofMillis(millis));
    }

    @Override
    public String toString() {
        return fate + (fate == Fate.LOST || fate == Fate.ANSWER_LOST ? "" : " for " + hold.toMillis() + " ms");
    }
}
