package dev.lockstep.worker;

import dev.lockstep.hold.HeldMessage;
import dev.lockstep.hold.HeldMessage.LeasedBatch;
import dev.lockstep.worker.LeaseRenewals.RenewedLease;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/**
 * The messages of a work queue that a handler has leased on this node. A lease costs about the same for one message as for
 * many, so a busy handler leases ahead what it gets done in {@link #AHEAD}. What waits here much longer goes back, for other nodes.
 */
@NullMarked
final class Stock {
    private static final long AHEAD = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long MAX_WAIT = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int MAX_AHEAD = 1000;

    /** A lease is renewed until the last of its messages is done. */
    private static final class Leased {
        private final RenewedLease lease;
        private final long at = System.nanoTime();
        private int messages;

        Leased(RenewedLease lease, int messages) {
            this.lease = lease;
            this.messages = messages;
        }
    }

    private final LeaseRenewals renewals;
    private final Map<UUID, Leased> leases = new HashMap<>();
    private final Deque<HeldMessage> waiting = new ArrayDeque<>();
    private final Deque<Long> doneAt = new ArrayDeque<>();
    private int inWork;

    Stock(LeaseRenewals renewals) {
        this.renewals = renewals;
    }

    synchronized void add(LeasedBatch batch) {
        List<HeldMessage> messages = batch.messages();
        leases.put(batch.token(), new Leased(renewals.begin(batch), messages.size()));
        waiting.addAll(messages);
    }

    synchronized int size() {
        return waiting.size();
    }

    /** Whether it is time to lease more. */
    synchronized boolean isLow() {
        return waiting.size() <= doneLately() / 2;
    }

    /** How many to lease if all transactions together have so many places. */
    synchronized int wanted(int places) {
        return Math.max(1, Math.max(0, Math.min(places, MAX_AHEAD) - inWork) + doneLately() - waiting.size());
    }

    private int doneLately() {
        long now = System.nanoTime();
        while (!doneAt.isEmpty() && (now - doneAt.getFirst() > AHEAD || doneAt.size() > MAX_AHEAD)) {
            doneAt.removeFirst();
        }
        return doneAt.size();
    }

    /** The next message, which has to be reported as {@link #done}. */
    synchronized Optional<HeldMessage> take() {
        inWork += waiting.isEmpty() ? 0 : 1;
        return Optional.ofNullable(waiting.poll());
    }

    synchronized void done(List<HeldMessage> taken) {
        inWork -= taken.size();
        taken.forEach(this::forget);
        doneAt.addAll(Collections.nCopies(taken.size(), System.nanoTime()));
    }

    /** Removes the messages that have waited too long, or all. They have to be released. */
    synchronized List<HeldMessage> removeStale(boolean all) {
        List<HeldMessage> stale = new ArrayList<>();
        while (!waiting.isEmpty() && (all || System.nanoTime() - leaseOf(waiting.getFirst()).at > MAX_WAIT)) {
            stale.add(waiting.removeFirst());
        }
        stale.forEach(this::forget);
        return stale;
    }

    synchronized boolean isLost(HeldMessage taken) {
        return leaseOf(taken).lease.isLost();
    }

    /** Renews nothing any more, because the handlers do not return. */
    synchronized void abandon() {
        leases.values().forEach(leased -> renewals.end(leased.lease));
    }

    private void forget(HeldMessage message) {
        Leased leased = leaseOf(message);
        if (--leased.messages == 0) {
            leases.remove(message.token());
            renewals.end(leased.lease);
        }
    }

    private Leased leaseOf(HeldMessage message) {
        return Objects.requireNonNull(leases.get(message.token()));
    }
}
