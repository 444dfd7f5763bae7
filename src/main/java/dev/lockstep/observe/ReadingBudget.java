package dev.lockstep.observe;

import java.util.EnumMap;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.NullMarked;

/**
 * Limits the share of the time that reading the figures takes. A part counts with the shorter of its last two reads. So a read that waited
 * for a lock or a connection does not keep the figures old for fifty times as long.
 */
@NullMarked
final class ReadingBudget {
    /** What is read with statements of its own. */
    enum Part { BACKLOGS, HOLDS, TIMERS, DEAD_LETTERS, SCHEDULES }

    /** A first or failed read counts with a tenth of its time, because the next one may be much quicker. */
    private static final int DISCOUNT = 10;

    private final LongSupplier nanos;
    private final Map<Part, Long> lastTook = new EnumMap<>(Part.class);
    private long begunAt;
    private long spent;

    ReadingBudget(LongSupplier nanos) {
        this.nanos = nanos;
        begunAt = nanos.getAsLong();
    }

    /** Whether the last round of reads took no more than this share of the time since it began. */
    boolean allowsRound(long percent) {
        return nanos.getAsLong() - begunAt >= spent * 100 / percent;
    }

    void beginRound() {
        begunAt = nanos.getAsLong();
        spent = 0;
    }

    <T> T read(Part part, Supplier<T> reader) {
        long start = nanos.getAsLong();
        int discount = DISCOUNT;
        try {
            T result = reader.get();
            discount = 1;
            return result;
        } finally {
            long took = (nanos.getAsLong() - start) / discount;
            spent += Math.min(took, lastTook.getOrDefault(part, took / DISCOUNT));
            lastTook.put(part, took);
        }
    }
}
