package dev.lockstep.jms.broker;

import jakarta.jms.ExceptionListener;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import org.jspecify.annotations.NullMarked;

/** Renews each lease once for all its messages that the application has got and not settled. */
@NullMarked
final class LeaseRenewals {
    private record Renewal(Future<?> scheduled, int messages) {
        Renewal plus(int more) {
            return new Renewal(scheduled, messages + more);
        }
    }

    private final Map<String, Renewal> byLease = new ConcurrentHashMap<>();

    /** Call this for each message, and {@link #end} when it is settled. */
    void begin(Provider provider, String leaseId, ExceptionListener failures) {
        byLease.compute(leaseId, (id, known) -> known != null ? known.plus(1)
            : new Renewal(provider.repeat(() -> provider.run(queues -> queues.extend(id, Provider.LEASE_SECONDS)), failures), 1));
    }

    void end(String leaseId) {
        byLease.computeIfPresent(leaseId, (id, known) -> {
            if (known.messages() > 1) {
                return known.plus(-1);
            }
            known.scheduled().cancel(false);
            return null;
        });
    }
}
