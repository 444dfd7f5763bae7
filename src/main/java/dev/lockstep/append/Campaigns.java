package dev.lockstep.append;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a campaign, a large backlog of due messages in one queue, from delaying other queues.
 *
 * <p>The first tier processes the oldest due messages, a slice of some batches at a time. While a few queues dominate them, it alternates
 * with a second tier, whose search excludes those queues and resumes where it last stopped. If another campaign dominates the second tier,
 * a third is added, and so on. Each tier takes a queue's messages oldest first, and only one tier works at a time, so each queue keeps its
 * order.
 *
 * <p>Only the run of a job may call this class, except for {@link #lookBack}.
 *
 * @param <T> identifies a due message, or those of a partition
 */
@NullMarked
public final class Campaigns<T> {
    /** The number of a tier's oldest messages that decide which queues dominate it. */
    static final int HEAD_MESSAGES = 500;
    /** A queue dominates if it has at least this fraction of them: one in ten. */
    static final int DOMINANCE_DIVISOR = 10;
    static final int MAX_TIERS = 10;
    /** A queue has a campaign once it has dominated for this long. A shorter backlog is not worth an extra search. */
    static final long CAMPAIGN_BEGINS_AFTER = TimeUnit.MILLISECONDS.toNanos(200);
    /** A campaign ends when its queue has not dominated for this long. Several campaigns may alternate at the head. */
    static final long CAMPAIGN_ENDS_AFTER = TimeUnit.SECONDS.toNanos(1);
    /** The least pause between a tier's searches. If they are repeatedly slow, the pause is twice as long as a search. */
    static final long SEARCH_PAUSE = TimeUnit.MILLISECONDS.toNanos(400);
    /** How long a slice should take. That depends on the size of its messages, and on whether they spread over lanes. */
    static final long TARGET_SLICE_TIME = TimeUnit.MILLISECONDS.toNanos(150);

    /** The table of due timers or delayed messages. */
    public interface Backlog<T> {
        /** A key that is equal for all messages of one queue. */
        Object queueOf(T due);

        /** The number of messages that this item represents. */
        int messagesOf(T due);

        /**
         * Searches for due messages, excluding the queues of the given ones.
         *
         * @param from messages that were due earlier may be ignored
         */
        Page<T> dueBeside(List<T> excluded, Optional<Instant> from);
    }

    /**
     * The result of such a search.
     *
     * @param batches for one transaction each, the longest due first
     * @param next where the next search begins: no later than these results, because they may be locked and have to be found again
     */
    public record Page<T>(List<List<T>> batches, Instant next) {
    }

    /** The period in which a queue has dominated a tier. */
    private record Dominance<T>(T example, long since, long until) {
        boolean isCampaign() {
            return until - since >= CAMPAIGN_BEGINS_AFTER;
        }
    }

    private final Backlog<T> backlog;
    private final LongSupplier nanos;
    private final AtomicLong lookBackMillis = new AtomicLong();
    private Tier first = new Tier(1, Optional.empty());

    public Campaigns(Backlog<T> backlog, LongSupplier nanos) {
        this.backlog = backlog;
        this.nanos = nanos;
    }

    /** Moves the searches back, because a message was committed this long after it was due. Any thread may call this. */
    public void lookBack(Duration late) {
        lookBackMillis.accumulateAndGet(late.toMillis() + 1, Math::max);
    }

    /** Discards all tiers but the first, with their results and positions, so that their searches start over. */
    public void searchAgain() {
        first.nextTier = null;
    }

    /** Discards all campaigns and tiers. */
    void end() {
        first = new Tier(1, Optional.empty());
    }

    /**
     * Passes a page of the oldest messages to {@code work}, interleaved with those of other queues. Returns whether any work returned true.
     *
     * @param maxSlice the most batches that a tier processes in one turn
     */
    boolean process(List<List<T>> page, int maxSlice, Predicate<List<List<T>>> work, BooleanSupplier isOver) {
        first.batches = new ArrayDeque<>(page);
        if (first.head().isEmpty()) {
            end();
            return work.test(page);
        }
        boolean progressed = false;
        while (!first.batches.isEmpty() && !isOver.getAsBoolean()) {
            progressed |= first.runTurn(List.of(), maxSlice, work, isOver);
        }
        first.batches.clear();
        return progressed;
    }

    private final class Tier {
        private final int number;
        private final Map<Object, Dominance<T>> dominant = new HashMap<>();
        private Deque<List<T>> batches = new ArrayDeque<>();
        private int sliceSize = 1;
        private Optional<Instant> from;
        private @Nullable Long nextSearchAt;
        private long lastSearchNanos;
        private @Nullable Tier nextTier;

        Tier(int number, Optional<Instant> from) {
            this.number = number;
            this.from = from;
        }

        /** Processes one slice, and then gives the next tier its turn if this one has a campaign. */
        boolean runTurn(List<T> excluded, int maxSlice, Predicate<List<List<T>>> work, BooleanSupplier isOver) {
            if (batches.isEmpty() && (nextSearchAt == null || nanos.getAsLong() - nextSearchAt >= 0)) {
                search(excluded);
            }
            List<T> head = head();
            long start = nanos.getAsLong();
            boolean progressed = !batches.isEmpty() && processSlice(maxSlice, work);
            if (head.isEmpty() || number == MAX_TIERS || isOver.getAsBoolean()) {
                return progressed;
            }
            List<T> campaigns = campaignsAt(head, start);
            if (campaigns.isEmpty()) {
                return progressed;
            }
            Tier next = nextTier == null ? new Tier(number + 1, from) : nextTier;
            nextTier = next;
            boolean othersProgressed = next.runTurn(Stream.concat(excluded.stream(), campaigns.stream()).toList(), maxSlice, work, isOver);
            return progressed || othersProgressed;
        }

        private boolean processSlice(int maxSlice, Predicate<List<List<T>>> work) {
            List<List<T>> taken = new ArrayList<>();
            while (taken.size() < sliceSize && !batches.isEmpty()) {
                taken.add(batches.remove());
            }
            long start = nanos.getAsLong();
            boolean progressed = work.test(taken);
            long batchesInTargetTime = TARGET_SLICE_TIME * taken.size() / Math.max(1, nanos.getAsLong() - start);
            sliceSize = (int) Math.max(1, Math.min(batchesInTargetTime, maxSlice));
            return progressed;
        }

        private void search(List<T> excluded) {
            long late = lookBackMillis.getAndSet(0);
            for (Tier tier = first.nextTier; tier != null; tier = tier.nextTier) {
                tier.from = tier.from.map(reached -> reached.minusMillis(late));
            }
            long start = nanos.getAsLong();
            Page<T> page = backlog.dueBeside(excluded, from);
            long end = nanos.getAsLong();
            nextSearchAt = end + Math.max(SEARCH_PAUSE, 2 * Math.min(lastSearchNanos, end - start));
            lastSearchNanos = end - start;
            batches = new ArrayDeque<>(page.batches());
            from = Optional.of(page.next());
        }

        /** The oldest items, with at least {@link #HEAD_MESSAGES} messages. Empty if the tier has fewer. */
        List<T> head() {
            List<T> head = new ArrayList<>();
            int messages = 0;
            for (List<T> batch : batches) {
                head.addAll(batch);
                messages += batch.stream().mapToInt(backlog::messagesOf).sum();
                if (messages >= HEAD_MESSAGES) {
                    return Collections.unmodifiableList(head);
                }
            }
            return List.of();
        }

        /** Records the queues that dominate the head, and returns one item of each queue that has a campaign. */
        private List<T> campaignsAt(List<T> head, long since) {
            long now = nanos.getAsLong();
            Map<Object, Integer> counts = new HashMap<>();
            Map<Object, T> examples = new HashMap<>();
            for (T due : head) {
                Object queue = backlog.queueOf(due);
                counts.merge(queue, backlog.messagesOf(due), Integer::sum);
                examples.putIfAbsent(queue, due);
            }
            int all = counts.values().stream().mapToInt(Integer::intValue).sum();
            examples.forEach((queue, example) -> {
                if (counts.getOrDefault(queue, 0) * DOMINANCE_DIVISOR >= all) {
                    dominant.merge(queue, new Dominance<>(example, since, now), (old, _) -> new Dominance<>(example, old.since(), now));
                }
            });
            Predicate<Dominance<T>> hasEnded = one -> now - one.until() > CAMPAIGN_ENDS_AFTER;
            if (dominant.values().stream().anyMatch(hasEnded.and(Dominance::isCampaign))) {
                // the next tier's searches have skipped the messages of that queue, so it starts over
                nextTier = null;
            }
            dominant.values().removeIf(hasEnded);
            return dominant.values().stream().filter(Dominance::isCampaign).map(Dominance::example).toList();
        }
    }
}
