package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.CallFailedException;
import dev.lockstep.client.internal.FailedCalls;
import dev.lockstep.client.internal.LateReleases;
import java.lang.System.Logger.Level;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;

/** Returns unhandled messages to their queue. A release that fails during an outage is retried, so they need not wait for their lease. */
@NullMarked
final class Releases {
    /** Each list has messages of one lease. */
    private final Queue<List<Leased>> pending = new ConcurrentLinkedQueue<>();
    /** The messages with which their leases are to end. */
    private final Queue<Leased> lastOfLeases = new ConcurrentLinkedQueue<>();

    /** Releases the messages now, or else at a later {@link #sendPending}. */
    void release(List<Leased> messages) {
        boolean isAvailable = true;
        for (List<Leased> some : byLease(messages)) {
            isAvailable = isAvailable && send(some);
            if (!isAvailable) {
                pending.add(some);
            }
        }
    }

    /** Leaves the messages to the next {@link #sendPending}. It does not block. */
    void releaseLater(Collection<Leased> messages) {
        pending.addAll(byLease(messages));
    }

    /** The next {@link #shortenLeases} releases the messages behind this one in its partition. It does not block. */
    void shortenLater(Leased last) {
        lastOfLeases.add(last);
    }

    /**
     * Retries during an outage, as long as the lease lasts. Other failures, as with a server that lacks the call, only delay the release
     * until the job has ended.
     */
    void shortenLeases() {
        for (Leased last = lastOfLeases.peek(); last != null; last = lastOfLeases.peek()) {
            try {
                last.lease().shorten(last.received().message());
            } catch (RuntimeException e) {
                ConsumerContext.LOG.log(Level.DEBUG, "A lease was not shortened", e);
                if (FailedCalls.willPass(e) && !last.lease().hasLost(last.received().message())) {
                    return;
                }
            }
            lastOfLeases.remove();
        }
    }

    boolean hasPending() {
        return !pending.isEmpty() || !lastOfLeases.isEmpty();
    }

    /** Returns false at the first release that has to be retried. */
    synchronized boolean sendPending() {
        for (List<Leased> next = pending.peek(); next != null; next = pending.peek()) {
            if (!send(next)) {
                pending.add(next);
                pending.remove();
                return false;
            }
            pending.remove();
        }
        return true;
    }

    /** Makes the last try, when the consumer stops. */
    synchronized void finish() {
        if (!sendPending()) {
            warn(pending.element(), "the server is unavailable");
            pending.clear();
        }
    }

    private static Collection<List<Leased>> byLease(Collection<Leased> messages) {
        return messages.stream().collect(Collectors.groupingBy(Leased::lease, LinkedHashMap::new, Collectors.toList())).values();
    }

    /** Returns false if the release has to be retried. */
    private static boolean send(List<Leased> messages) {
        Lease lease = messages.getFirst().lease();
        // a stop that interrupts must leave no lease either
        boolean wasInterrupted = Thread.interrupted();
        try {
            lease.release(messages.stream().map(Leased::received).toList());
            return true;
        } catch (RuntimeException e) {
            boolean isRejected = e instanceof CallFailedException failed && FailedCalls.isRejected(failed.status());
            if (isRejected || LateReleases.areUseless(lease.sinceEnd())) {
                warn(messages, e.toString());
                return true;
            }
            ConsumerContext.LOG.log(Level.DEBUG, "A release failed, and is retried", e);
            return false;
        } finally {
            if (wasInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static void warn(List<Leased> messages, String reason) {
        ConsumerContext.LOG.log(Level.WARNING, "Messages of queue " + messages.getFirst().received().message().queue()
            + " were not given back, and come again when their lease ends: " + reason);
    }
}
