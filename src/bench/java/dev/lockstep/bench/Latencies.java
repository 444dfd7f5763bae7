package dev.lockstep.bench;

import java.util.Arrays;

/** Records the duration of each operation. For one thread. */
final class Latencies {
    private static final double NANOS_PER_MILLI = 1e6;

    private long[] nanos = new long[1024];
    private int size;

    /** Adds the duration of one operation. */
    void add(long time) {
        if (size == nanos.length) {
            nanos = Arrays.copyOf(nanos, 2 * size);
        }
        nanos[size++] = time;
    }

    /** Adds all durations of another recorder. */
    void addAll(Latencies other) {
        for (int i = 0; i < other.size; i++) {
            add(other.nanos[i]);
        }
    }

    long[] toArray() {
        return Arrays.copyOf(nanos, size);
    }

    int count() {
        return size;
    }

    /**
     * Returns the shortest duration that at least this share of the operations did not exceed (nearest rank, so always a measured one).
     *
     * @param share above 0, at most 1
     * @return milliseconds, or null if there were no operations
     */
    Double percentileMillis(double share) {
        if (share <= 0 || share > 1) {
            throw new IllegalArgumentException("no share: " + share);
        }
        if (size == 0) {
            return null;
        }
        long[] sorted = toArray();
        Arrays.sort(sorted);
        return sorted[(int) Math.ceil(share * size) - 1] / NANOS_PER_MILLI;
    }
}
