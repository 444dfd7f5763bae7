package dev.lockstep.worker;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/** Counts the threads of a handler that have not returned since their timeout. Java cannot end them, so their number needs a limit. */
@NullMarked
final class OverdueThreads {
    private static final int LIMIT = 100;
    private static final System.Logger LOG = System.getLogger(OverdueThreads.class.getName());

    private final AtomicInteger count = new AtomicInteger();
    private final AtomicLong blockedSlots = new AtomicLong();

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

    /** Logs if more slots wait for an overdue call. On Payara such a call keeps its place in the pool, so its slot cannot go on. */
    void noteBlocked(long blocked, HandlerPlan plan) {
        if (blockedSlots.getAndSet(blocked) < blocked) {
            adviceOnSlots(plan).ifPresent(text -> LOG.log(System.Logger.Level.WARNING, "Handler " + plan.name() + ": " + text));
        }
    }

    Optional<String> adviceOnSlots(HandlerPlan plan) {
        long blocked = blockedSlots.get();
        return blocked == 0 ? Optional.empty() : Optional.of(blocked + " of its " + plan.concurrency() + " slots take no messages: their"
            + " calls have timed out and ignore the interrupt, and this server keeps their places in the connection pool until they"
            + " return. Give what they wait for a timeout of its own.");
    }
}
