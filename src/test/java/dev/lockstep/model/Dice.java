package dev.lockstep.model;

import java.util.Collection;
import java.util.List;
import java.util.SplittableRandom;

/** The random choices of one step. */
final class Dice {
    private final SplittableRandom random;

    Dice(long seed, int step) {
        random = new SplittableRandom(new SplittableRandom(seed).nextLong() + step);
    }

    boolean percent(int chance) {
        return random.nextInt(100) < chance;
    }

    int below(int bound) {
        return random.nextInt(bound);
    }

    @SafeVarargs
    final <T> T of(T... values) {
        return values[below(values.length)];
    }

    <T> T among(Collection<T> values) {
        return List.copyOf(values).get(below(values.size()));
    }

    /** Minutes. Time passes in whole hours, so the real time that a history takes decides nothing. */
    long duration() {
        return of(30L, 30L, 90L, 150L);
    }
}
