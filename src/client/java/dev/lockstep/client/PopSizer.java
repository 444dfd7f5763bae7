package dev.lockstep.client;

import dev.lockstep.client.PoppedBatch.Prefetch;
import dev.lockstep.internal.PrefetchPolicy;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Turns the decisions of the {@link PrefetchPolicy} into the parameters of a pop. It is not thread-safe. */
@NullMarked
final class PopSizer {
    /** The parameters of a pop. */
    record Sizes(int batch, int partitions, int perPartition) {
    }

    private final Subscription subscription;
    private final boolean takesLists;
    private final PrefetchPolicy policy;
    /** What the last pop said about the queue. While that is unknown, a pop takes one message. */
    private @Nullable Prefetch queue;

    PopSizer(Subscription subscription, boolean takesLists, PrefetchPolicy policy) {
        this.subscription = subscription;
        this.takesLists = takesLists;
        this.policy = policy;
        this.queue = takesLists ? new Prefetch(true, false, 0) : null;
    }

    void notePop(@Nullable Prefetch prefetch) {
        queue = prefetch;
    }

    /**
     * Empty if it is not time for a pop.
     *
     * @param idle threads that have nothing to do, and find nothing in the buffer
     * @param waiting messages in the buffer
     */
    Optional<Sizes> next(int idle, int waiting) {
        if (queue == null) {
            return idle > 0 ? Optional.of(new Sizes(1, 1, 1)) : Optional.empty();
        }
        boolean prefetches = subscription.leaseAhead() && queue.allowed();
        int ahead = prefetches ? policy.prefetchCount(waiting, subscription.concurrency()) : 0;
        if (idle + ahead == 0) {
            return Optional.empty();
        }
        int perSlice = policy.messagesPerTimeSlice();
        int perTransaction = takesLists ? subscription.messagesPerTransaction()
            : Math.min(subscription.messagesPerTransaction(), queue.allowed() ? perSlice : 1);
        int perPartition = Math.max(perTransaction, prefetches ? perSlice : 1);
        int batch = queue.ordered() ? Math.max(perPartition, idle * perPartition + ahead) : idle * perTransaction + ahead;
        return Optional.of(new Sizes(Math.min(batch, PrefetchPolicy.MAX_MESSAGES), idle + ahead, perPartition));
    }
}
