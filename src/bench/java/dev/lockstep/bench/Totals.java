package dev.lockstep.bench;

/**
 * What one side of a scenario has done in all its slices.
 *
 * @param operations calls, or rounds of calls
 * @param items the items that they moved: messages, steps
 * @param seconds the duration
 * @param latencies the duration of each operation
 * @param usage the resources that were used
 */
record Totals(long operations, long items, double seconds, Latencies latencies, Usage usage) {

    static Totals none() {
        return new Totals(0, 0, 0, new Latencies(), Usage.NONE);
    }

    /** The sum of both. Adds the other's durations to this one's. */
    Totals plus(Totals other) {
        latencies.addAll(other.latencies);
        return new Totals(operations + other.operations, items + other.items, seconds + other.seconds, latencies, usage.plus(other.usage));
    }

    Totals using(Usage used) {
        return new Totals(operations, items, seconds, latencies, used);
    }

    /** Items per second, or null if nothing was measured. */
    Double perSecond() {
        return seconds == 0 ? null : (Double) (items / seconds);
    }

    /** An amount for each thousand operations. */
    Double perThousand(double amount) {
        return operations == 0 ? null : (Double) (amount * 1000 / operations);
    }
}
