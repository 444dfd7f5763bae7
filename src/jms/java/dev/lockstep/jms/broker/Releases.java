package dev.lockstep.jms.broker;

import dev.lockstep.client.internal.LateReleases;
import dev.lockstep.jms.message.Failures;
import dev.lockstep.queues.Queues;
import jakarta.jms.JMSException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.NullMarked;

/** Undoes deliveries. A release that fails during an outage is retried in the background, for as long as {@link LateReleases} says. */
@NullMarked
final class Releases {
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    private Releases() {
    }

    /** Releases messages of one lease, and throws if the first call fails. */
    static void send(Provider provider, List<Queues.Leased> messages) throws JMSException {
        long leaseEndsAt = System.nanoTime() + TimeUnit.SECONDS.toNanos(Provider.LEASE_SECONDS);
        try {
            provider.run(queues -> queues.release(messages));
        } catch (JMSException e) {
            if (Failures.isOutage(e)) {
                // in no group, so that no close waits for it
                new BackgroundTask(List.of()).start(() -> retry(provider, messages, leaseEndsAt), false);
            }
            throw e;
        }
    }

    private static void retry(Provider provider, List<Queues.Leased> messages, long leaseEndsAt) throws JMSException {
        while (true) {
            LockSupport.parkNanos(PAUSE_NANOS);
            try {
                provider.run(queues -> queues.release(messages));
                return;
            } catch (JMSException e) {
                if (!Failures.isOutage(e) || LateReleases.areUseless(System.nanoTime() - leaseEndsAt)) {
                    throw e;
                }
            }
        }
    }
}
