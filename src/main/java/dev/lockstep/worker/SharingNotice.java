package dev.lockstep.worker;

import java.time.Duration;
import java.util.Optional;
import java.util.function.LongSupplier;
import org.jspecify.annotations.NullMarked;

/**
 * Tells the operator that beans take turns. They start one by one, so it waits until their number has settled. It speaks again only if the
 * pool that it has named would no longer do.
 */
@NullMarked
final class SharingNotice {
    static final Duration SETTLING = Duration.ofSeconds(3);

    private final LongSupplier nanoTime;
    private Optional<PoolRule> unreported = Optional.empty();
    private long changedAt;
    private int namedPool;

    SharingNotice(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    synchronized void follow(PoolRule rule) {
        unreported = Optional.of(rule).filter(now -> now.needsTurns() && now.fullPool() > namedPool);
        changedAt = nanoTime.getAsLong();
    }

    /** Returns each text once. */
    synchronized Optional<String> due() {
        if (unreported.isEmpty() || nanoTime.getAsLong() - changedAt < SETTLING.toNanos()) {
            return Optional.empty();
        }
        PoolRule rule = unreported.get();
        unreported = Optional.empty();
        namedPool = rule.fullPool();
        return Optional.of(rule.sharing().size() + " message-driven beans without maxSession share " + rule.turns()
            + " database connections, and take turns when they are busy. LOCKSTEP_POOL_MAX=" + namedPool
            + " would end that (on Payara Server: the system property lockstep.pool.max)");
    }
}
