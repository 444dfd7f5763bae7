package dev.lockstep.client;

import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/** Estimates how many threads send steps, by the most that have lately waited for theirs at once. */
@NullMarked
final class RecentCallers {
    static final Duration MEMORY = Duration.ofMillis(100);

    private final LongSupplier clock;
    private int waiting;
    private long mostAt;
    private volatile int most;

    /** @param clock like {@link System#nanoTime} */
    RecentCallers(LongSupplier clock) {
        this.clock = clock;
    }

    synchronized void enter() {
        long now = clock.getAsLong();
        if (++waiting >= most || now - mostAt > MEMORY.toNanos()) {
            most = waiting;
            mostAt = now;
        }
    }

    synchronized void leave() {
        waiting--;
    }

    int most() {
        return most;
    }
}
