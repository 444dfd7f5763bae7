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

    /** Minutes: none, a window that passes in a history, or one that does not. None ends on the hour after a {@link #duration}. */
    long dedupWindow() {
        return of(0L, 0L, 0L, 100L, 100L, 1_000_000L);
    }
}
