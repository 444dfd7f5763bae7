package dev.lockstep.platform.database;

import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Remembers for whom a query needed its full form lately. PostgreSQL prepares every subquery for each execution, also one that no row
 * reaches. So such a query has a lean form too, whose rows tell if it was not enough. Then the full form follows in one more round trip,
 * and takes the lean one's place for a while. This only saves time: no result depends on it.
 *
 * @param <K> for whom a query runs
 */
@NullMarked
public final class RareNeeds<K> {
    static final Duration MEMORY = Duration.ofMinutes(1);
    static final int MAX_KEYS = 10_000;

    private final Map<K, Long> neededAt = new ConcurrentHashMap<>();
    private final LongSupplier nanos;

    public RareNeeds() {
        this(System::nanoTime);
    }

    RareNeeds(LongSupplier nanos) {
        this.nanos = nanos;
    }

    /** Whether to begin with the full form. */
    public boolean isExpected(K key) {
        Long at = neededAt.get(key);
        return at != null && nanos.getAsLong() - at < MEMORY.toNanos();
    }

    /** Notes that a row needed the full form. */
    public void note(K key) {
        if (neededAt.size() >= MAX_KEYS && !neededAt.containsKey(key)) {
            neededAt.clear();
        }
        neededAt.put(key, nanos.getAsLong());
    }
}
