package dev.lockstep.hold;

import dev.lockstep.hold.HeldMessage.LeasedBatch;
import dev.lockstep.platform.error.FailureLog;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Renews the leases of this node's handlers while they have the messages. */
@NullMarked
@ApplicationScoped
public class LeaseRenewals {
    private static final FailureLog FAILURES =
        new FailureLog(System.getLogger(LeaseRenewals.class.getName()), "leases of handlers were not renewed");
    /** A lease is renewed after this part of its length. */
    private static final int RENEWALS_PER_LEASE = 3;

    /** A lease of a running handler. It is lost if it ends before it was renewed, or if another consumer has taken it. */
    public static final class RenewedLease {
        private final RunningLease lease;
        private volatile long renewedAt = System.nanoTime();
        private volatile Renewal latest = new Renewal.Whole();

        RenewedLease(RunningLease lease) {
            this.lease = lease;
        }

        /** Whether another consumer may have this message of the lease. */
        public boolean hasLost(long offset) {
            return !latest.covers(offset) || System.nanoTime() - renewedAt >= lengthNanos();
        }

        boolean isDue(long now) {
            return !(latest instanceof Renewal.Lost) && now - renewedAt >= lengthNanos() / RENEWALS_PER_LEASE;
        }

        private long lengthNanos() {
            return TimeUnit.SECONDS.toNanos(lease.seconds());
        }
    }

    @Inject
    private LeaseService leases;
    private final Map<UUID, RenewedLease> running = new ConcurrentHashMap<>();
    private final AtomicBoolean renewing = new AtomicBoolean();

    public RenewedLease begin(LeasedBatch batch) {
        RenewedLease lease = new RenewedLease(batch.lease());
        running.put(batch.token(), lease);
        return lease;
    }

    public void end(RenewedLease lease) {
        running.remove(lease.lease.token());
    }

    /** Whether a lease must be renewed and no renewal is running. */
    public boolean isRenewalDue() {
        long now = System.nanoTime();
        return !renewing.get() && running.values().stream().anyMatch(lease -> lease.isDue(now));
    }

    /** Renews all leases that are due, in one transaction. */
    public void renewLeases() {
        if (!renewing.compareAndSet(false, true)) {
            return;
        }
        try {
            long now = System.nanoTime();
            renew(running.values().stream().filter(lease -> lease.isDue(now)).toList());
        } finally {
            renewing.set(false);
        }
    }

    /** Renews these leases, due or not, and learns which of their messages are lost. */
    public void renew(List<RenewedLease> some) {
        try {
            long now = System.nanoTime();
            if (!some.isEmpty()) {
                Map<UUID, Renewal> found = leases.renew(some.stream().map(lease -> lease.lease).toList());
                some.forEach(lease -> renewed(lease, found.get(lease.lease.token()), now));
            }
        } catch (RuntimeException | Error e) {
            FAILURES.add("they will be tried again", e);
        }
    }

    /** Without an answer the cursor was locked, and the renewal has to be repeated. */
    private static void renewed(RenewedLease lease, @Nullable Renewal found, long at) {
        if (found != null) {
            lease.latest = found;
            lease.renewedAt = at;
        }
    }
}
