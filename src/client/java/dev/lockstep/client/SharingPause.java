package dev.lockstep.client;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Stops steps from sharing calls while most of them come back to be sent alone. That happens if they create partitions or write the same
 * key, and if the server or a gateway does not know the route. The pause doubles with each such call in a row.
 */
@NullMarked
final class SharingPause {
    static final Duration FIRST = Duration.ofMillis(10);
    static final Duration LONGEST = Duration.ofSeconds(5);

    private final LongSupplier clock;
    private long nextLength = FIRST.toNanos();
    private volatile long endsAt;

    /** @param clock like {@link System#nanoTime} */
    SharingPause(LongSupplier clock) {
        this.clock = clock;
        this.endsAt = clock.getAsLong();
    }

    boolean isOn() {
        return clock.getAsLong() - endsAt < 0;
    }

    /** @param decided how many of the steps were committed or refused */
    synchronized void noteCall(int steps, int decided) {
        if (2 * decided > steps) {
            nextLength = FIRST.toNanos();
        } else if (!isOn()) {
            endsAt = clock.getAsLong() + nextLength;
            nextLength = Math.min(2 * nextLength, LONGEST.toNanos());
        }
    }
}
