package dev.lockstep.client;

import dev.lockstep.client.PoppedBatch.Prefetch;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides how much a consumer pops. A pop costs about the same for one message as for many, so a busy consumer leases ahead what it gets
 * done in {@link #AHEAD}. Times are in nanoseconds. It is not for several threads at once.
 */
@NullMarked
final class Demand {
    /** For about so long a thread stays with one transaction, or with one ordered partition. */
    static final long TURN = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long AHEAD = TimeUnit.MILLISECONDS.toNanos(50);
    private static final int MAX_BATCH = 1000;

    /** The parameters of a pop. */
    record Sizes(int batch, int partitions, int perPartition) {
    }

    private final Subscription subscription;
    private final boolean takesLists;
    private final Deque<Long> doneAt = new ArrayDeque<>();
    /** What the last pop has said. Without that it takes one message at a time. */
    private @Nullable Prefetch queue;
    /** How long a thread takes for a message; 0 until it has had one. */
    private long pace;

    Demand(Subscription subscription, boolean takesLists) {
        this.subscription = subscription;
        this.takesLists = takesLists;
        this.queue = takesLists ? new Prefetch(true, false, 0) : null;
    }

    void notePop(@Nullable Prefetch prefetch) {
        queue = prefetch;
    }

    /** A thread has settled messages in so much time. */
    void noteDone(int messages, long took, long now) {
        long each = Math.max(1, took / messages);
        pace = pace == 0 ? each : (3 * pace + each) / 4;
        for (int i = 0; i < messages; i++) {
            doneAt.add(now);
        }
        forgetOld(now);
    }

    private void forgetOld(long now) {
        while (!doneAt.isEmpty() && (now - doneAt.getFirst() > AHEAD || doneAt.size() > MAX_BATCH)) {
            doneAt.removeFirst();
        }
    }

    /**
     * Empty if it is not time for a pop.
     *
     * @param unserved threads that have nothing to do, and find nothing in the buffer
     * @param waiting messages in the buffer
     */
    Optional<Sizes> next(int unserved, int waiting, long now) {
        if (queue == null) {
            return unserved > 0 ? Optional.of(new Sizes(1, 1, 1)) : Optional.empty();
        }
        forgetOld(now);
        boolean leasesAhead = subscription.leaseAhead() && queue.allowed();
        int soon = leasesAhead ? Math.min(doneAt.size(), doneIn(AHEAD * subscription.concurrency())) : 0;
        int ahead = waiting > soon / 2 ? 0 : soon;
        if (unserved + ahead == 0) {
            return Optional.empty();
        }
        int inTurn = Math.max(1, doneIn(TURN));
        int perTransaction = Math.min(subscription.messagesPerTransaction(), takesLists ? MAX_BATCH : queue.allowed() ? inTurn : 1);
        int perPartition = Math.max(perTransaction, leasesAhead ? inTurn : 1);
        int batch = queue.ordered() ? Math.max(perPartition, unserved * perPartition + ahead) : unserved * perTransaction + ahead;
        return Optional.of(new Sizes(Math.min(batch, MAX_BATCH), unserved + ahead, perPartition));
    }

    private int doneIn(long time) {
        return pace == 0 ? 0 : (int) Math.min(MAX_BATCH, time / pace);
    }
}
