package dev.lockstep.worker;

import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.NullMarked;

/**
 * Tells the operator of slots whose call has not returned since its timeout. Payara keeps the call's place in the pool until its own thread
 * ends the transaction, so a slot that went on would use the pool up.
 */
@NullMarked
final class BlockedSlots {
    private static final System.Logger LOG = System.getLogger(BlockedSlots.class.getName());

    private final AtomicLong count = new AtomicLong();

    /** Logs the advice if the number has grown. */
    void note(long blocked, HandlerPlan plan) {
        if (count.getAndSet(blocked) < blocked) {
            advice(plan).ifPresent(text -> LOG.log(System.Logger.Level.WARNING, "Handler " + plan.name() + ": " + text));
        }
    }

    Optional<String> advice(HandlerPlan plan) {
        long blocked = count.get();
        return blocked == 0 ? Optional.empty() : Optional.of(blocked + " of its " + plan.concurrency() + " slots take no messages: their"
            + " calls have timed out and ignore the interrupt, and this server keeps their places in the connection pool until they"
            + " return. Give what they wait for a timeout of its own.");
    }
}
