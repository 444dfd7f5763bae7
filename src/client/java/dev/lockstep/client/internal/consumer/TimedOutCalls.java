package dev.lockstep.client.internal.consumer;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/** Counts the calls of a consumer that were given up, and whose threads have not returned. */
@NullMarked
final class TimedOutCalls {
    private static final int LIMIT = 100;
    /** Well below the ten connections of a default pool. */
    private static final int PILE = 3;
    /** Calls that heed their interrupt have returned by then. */
    private static final long RETURN_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final AtomicInteger count = new AtomicInteger();
    /** Only the watching thread uses these three. */
    private long wereFewAt = System.nanoTime();
    private boolean hasWarnedOfPile;
    private boolean wasBlocked;

    void add() {
        count.incrementAndGet();
    }

    void remove() {
        count.decrementAndGet();
    }

    boolean hasAny() {
        return count.get() > 0;
    }

    /** Each of them holds a thread, so the consumer then pops no more. */
    boolean areTooMany() {
        return count.get() >= LIMIT;
    }

    Optional<Exception> failure() {
        return areTooMany() ? Optional.of(new IllegalStateException(
            LIMIT + " calls have timed out and are still running, so the consumer takes no messages until one returns")) : Optional.empty();
    }

    /** Returns a warning once when the calls begin to pile up, and once when they are too many. */
    Optional<String> newWarning(long nanoTime) {
        int running = count.get();
        if (running < PILE) {
            wereFewAt = nanoTime;
            hasWarnedOfPile = hasWarnedOfPile && running > 0;
        } else if (!hasWarnedOfPile && nanoTime - wereFewAt >= RETURN_NANOS) {
            hasWarnedOfPile = true;
            return Optional.of(running + " calls have timed out and are still running. If they wait in SQL, each holds a connection of"
                + " your pool: set a query timeout, such as spring.jdbc.template.query-timeout (docs/stopping.md#other-connections)");
        }
        Optional<Exception> failure = failure();
        boolean isNew = !wasBlocked;
        wasBlocked = failure.isPresent();
        return failure.filter(_ -> isNew).map(Exception::getMessage);
    }
}
