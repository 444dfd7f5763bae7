package dev.lockstep.worker;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/** Counts the threads of a handler that have not returned since their timeout. Java cannot end them, so their number needs a limit. */
@NullMarked
final class OverdueThreads {
    private static final int LIMIT = 100;

    private final AtomicInteger count = new AtomicInteger();

    void add() {
        count.incrementAndGet();
    }

    void remove() {
        count.decrementAndGet();
    }

    boolean areTooMany() {
        return count.get() >= LIMIT;
    }

    /** The advice for the operator once the limit is reached. */
    Optional<String> advice() {
        return areTooMany() ? Optional.of("The handler takes no messages: " + LIMIT + " of its calls have not returned since their timeout."
            + " Give what they wait for a timeout of its own.") : Optional.empty();
    }
}
