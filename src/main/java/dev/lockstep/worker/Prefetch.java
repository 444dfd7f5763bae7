package dev.lockstep.worker;

import dev.lockstep.hold.HeldMessage;
import dev.lockstep.worker.LeaseRenewals.RenewedLease;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;

/**
 * The messages that a handler has leased on this node: those in work, and those that wait for a slot. A lease costs about the same for one
 * message as for many, so a busy handler leases ahead what it gets done in {@link #AHEAD}. What waits much longer goes back, for others.
 */
@NullMarked
final class Prefetch {
    private static final long AHEAD = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long MAX_WAIT = TimeUnit.MILLISECONDS.toNanos(250);
    private static final int MAX_AHEAD = 1000;

    /** One that must be handled alone is never stale, because its next consumer would not know that. */
    record Waiting(HeldMessage message, long since, boolean isAlone) {
    }

    /** A lease is renewed while it has messages, which go by their offsets. */
    private record Leased(RenewedLease lease, Map<Long, HeldMessage> messages) {
    }

    private final LeaseRenewals renewals;
    private final Map<UUID, Leased> leases = new HashMap<>();
    private final Deque<Waiting> waiting = new ArrayDeque<>();
    private final Deque<Long> doneAt = new ArrayDeque<>();

    Prefetch(LeaseRenewals renewals) {
        this.renewals = renewals;
    }

    /** Adds the messages of a new lease, for any slot. */
    synchronized void add(List<HeldMessage> leased) {
        keep(leased);
        leased.forEach(held -> waiting.add(new Waiting(held, System.nanoTime(), false)));
    }

    /** Adds the messages of a new lease that are in work at once. */
    synchronized void keep(List<HeldMessage> leased) {
        for (HeldMessage held : leased) {
            leases.computeIfAbsent(held.token(), any -> new Leased(renewals.begin(Objects.requireNonNull(held.lease())), new TreeMap<>()))
                .messages().put(held.message().offset(), held);
        }
    }

    /** Lets messages that were in work wait again, before all others. */
    synchronized void repeatAlone(List<HeldMessage> undone) {
        for (int i = undone.size() - 1; i >= 0; i--) {
            waiting.addFirst(new Waiting(undone.get(i), 0, true));
        }
    }

    /** How many wait. */
    synchronized int size() {
        return waiting.size();
    }

    /** Whether it is time to lease more. */
    synchronized boolean isLow() {
        return waiting.size() <= doneLately() / 2;
    }

    /** How many to lease if all slots together have so many places. */
    synchronized int wanted(int places) {
        int inWork = leases.values().stream().mapToInt(leased -> leased.messages().size()).sum() - waiting.size();
        return Math.max(1, Math.max(0, Math.min(places, MAX_AHEAD) - inWork) + doneLately() - waiting.size());
    }

    private int doneLately() {
        long now = System.nanoTime();
        while (!doneAt.isEmpty() && (now - doneAt.getFirst() > AHEAD || doneAt.size() > MAX_AHEAD)) {
            doneAt.removeFirst();
        }
        return doneAt.size();
    }

    /** The next message. It is in work until it is {@link #done} or forgotten. */
    synchronized Optional<Waiting> take(boolean mayBeAlone) {
        return Optional.ofNullable(waiting.peek()).filter(next -> mayBeAlone || !next.isAlone()).map(next -> waiting.remove());
    }

    synchronized void done(List<HeldMessage> taken) {
        forget(taken);
        doneAt.addAll(Collections.nCopies(taken.size(), System.nanoTime()));
        // also drops old entries, for handlers that never lease ahead
        doneLately();
    }

    /** Removes the messages that have waited too long, or all that wait. They have to be released. */
    synchronized List<HeldMessage> removeStale(boolean all) {
        long now = System.nanoTime();
        Predicate<Waiting> isStale = one -> all || (!one.isAlone() && now - one.since() > MAX_WAIT);
        List<HeldMessage> stale = waiting.stream().filter(isStale).map(Waiting::message).toList();
        waiting.removeIf(isStale);
        return stale;
    }

    synchronized List<HeldMessage> all() {
        return leases.values().stream().flatMap(leased -> leased.messages().values().stream()).toList();
    }

    /** Whether another consumer may have a message that only its lease held. */
    synchronized boolean isLost(HeldMessage held) {
        Leased leased = leases.get(held.token());
        return held instanceof HeldMessage.Leased
            && (leased == null || !leased.messages().containsKey(held.message().offset()) || leased.lease().isLost());
    }

    /** From now on they count as lost. */
    synchronized void forget(List<HeldMessage> messages) {
        for (HeldMessage held : messages) {
            Leased leased = leases.get(held.token());
            if (leased != null && leased.messages().remove(held.message().offset()) != null && leased.messages().isEmpty()) {
                leases.remove(held.token());
                renewals.end(leased.lease());
            }
        }
    }
}
