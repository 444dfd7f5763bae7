package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.Subscription;
import dev.lockstep.client.internal.consumer.PopResult.Prefetch;
import dev.lockstep.internal.PrefetchPolicy;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Turns the decisions of the {@link PrefetchPolicy} into the parameters of a pop. It is not thread-safe. */
@NullMarked
public final class PopSizer {
    /**
     * The parameters of a pop.
     *
     * @param hasRuns whether the batch is too large for the unordered jobs of the same queue, of which each slot needs one
     */
    public record Sizes(int batch, int partitions, int perPartition, boolean hasRuns) {
        Sizes(int batch, int partitions, int perPartition) {
            this(batch, partitions, perPartition, false);
        }
    }

    private static final int MAX_AHEAD_OF_BATCHES = 500;
    /** Each slot holds a run in memory. */
    private static final int MAX_CHARACTERS_OF_RUN = 1_000_000;
    /** A few slots may share this many instead. */
    private static final int MAX_CHARACTERS_OF_ALL_RUNS = 8_000_000;

    private final Subscription subscription;
    private final boolean isTransactional;
    private final PrefetchPolicy policy;
    /** What the last pop said about the queue. While that is unknown, a pop takes one message. */
    private @Nullable Prefetch queue;
    private BackgroundAcks acks = BackgroundAcks.NONE;
    /** The size of the last pop, if that was of a work queue. */
    private int lastUnordered;
    private int longestRun = 1;

    PopSizer(Subscription subscription, boolean isTransactional, PrefetchPolicy policy) {
        this.subscription = subscription;
        this.isTransactional = isTransactional;
        this.policy = policy;
        this.queue = subscription.messagesPerTransaction() > 1 ? new Prefetch(true, false, 0) : null;
    }

    /** @param largestPayload in characters */
    void notePop(Prefetch prefetch, BackgroundAcks allowed, int messages, int largestPayload) {
        queue = prefetch;
        acks = allowed;
        lastUnordered = prefetch.ordered() ? 0 : messages;
        int most = allowed == BackgroundAcks.ALL_JOBS ? subscription.messagesPerAck() : PrefetchPolicy.MAX_MESSAGES;
        int characters = Math.max(MAX_CHARACTERS_OF_RUN, MAX_CHARACTERS_OF_ALL_RUNS / subscription.concurrency());
        longestRun = prefetch.ordered() ? Math.min(most, characters / Math.max(1, largestPayload)) : 1;
    }

    /** Long jobs that wait for their acks get their next message in the same call, and would gain little by a prefetch. */
    private boolean prefetchesJobs() {
        return acks.prefetches(policy.areJobsShort());
    }

    /** Sizes a pop to give each slot a message, a run or a list. */
    Optional<Sizes> forSlots(int slots) {
        int run = prefetchesJobs() ? Math.max(1, Math.min(longestRun, policy.runLength())) : 1;
        int each = Math.max(run, listLength());
        return slots <= 0 ? Optional.empty()
            : Optional.of(new Sizes(Math.min(slots * each, PrefetchPolicy.MAX_MESSAGES), slots, each, run > 1));
    }

    /** How many slots these waiting runs keep busy. On a work queue each message is a run, and a list takes several. */
    int slotsFor(int runs) {
        return lastUnordered == 0 ? runs : Math.ceilDiv(runs, listLength());
    }

    /** The pops of a transactional consumer are sized by its rate instead. */
    private int listLength() {
        return isTransactional ? 1 : subscription.messagesPerTransaction();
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
        if (!isTransactional) {
            return forSlots(Math.min(PrefetchPolicy.MAX_MESSAGES, idle + aheadOfBatches(waiting)));
        }
        boolean prefetches = subscription.leaseAhead() && queue.allowed();
        int ahead = prefetches ? policy.prefetchCount(waiting, subscription.concurrency()) : 0;
        if (idle + ahead == 0) {
            return Optional.empty();
        }
        int perTransaction = subscription.messagesPerTransaction();
        int perPartition = Math.max(perTransaction, prefetches ? policy.messagesPerTimeSlice() : 1);
        int batch = queue.ordered() ? Math.max(perPartition, idle * perPartition + ahead) : idle * perTransaction + ahead;
        return Optional.of(new Sizes(Math.min(batch, PrefetchPolicy.MAX_MESSAGES), idle + ahead, perPartition));
    }

    /**
     * Sizes the prefetch for slots with batched acks. They finish one pop long before the next arrives, so their recent rate reflects only
     * the size of that pop. The size therefore doubles as long as pops come back full, up to what the slots can handle in half a time
     * slice.
     */
    private int aheadOfBatches(int waiting) {
        int slots = subscription.concurrency();
        // slots that have finished nothing lately are busy with long jobs
        if (!subscription.leaseAhead() || lastUnordered == 0 || !prefetchesJobs() || policy.prefetchCount(0, slots) == 0) {
            return 0;
        }
        int target = Math.min(MAX_AHEAD_OF_BATCHES, Math.min(2 * lastUnordered, slots * (policy.messagesPerTimeSlice() / 2)));
        return Math.max(waiting <= target / 2 ? target : 0, policy.prefetchCount(waiting, slots));
    }
}
