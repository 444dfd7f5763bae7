package dev.lockstep.append;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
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
 * Keeps a campaign, a long backlog of due messages of one queue, from delaying other queues.
 *
 * <p>The oldest messages are handed out in slices. While a few queues dominate them, a second line takes turns with the first. Its search
 * leaves those queues out, and remembers how far it has looked. If another campaign dominates that line, it gets a third one, and so on.
 * Each line takes the messages of a queue from the oldest on, and only one line works at a time, so the order within a queue stays.
 *
 * <p>Only the run of a job may call this class, except for {@link #lookBack}.
 *
 * @param <T> names a message, or those of a partition
 */
@NullMarked
public final class Campaigns<T> {
    /** So many messages at the head of a line decide which queues dominate it. */
    static final int HEAD = 500;
    /** A queue dominates with one in so many of them. */
    static final int SHARE = 10;
    static final int MAX_LINES = 10;
    /** A queue has a campaign if it dominates for so long. A shorter backlog is not worth a search. */
    static final long BEGINS_AFTER = TimeUnit.MILLISECONDS.toNanos(200);
    /** Campaigns may alternate at the head. */
    static final long ENDS_AFTER = TimeUnit.SECONDS.toNanos(1);
    /** A line rests this long after a search. If searches keep passing the campaign, it rests twice as long as one takes. */
    static final long REST = TimeUnit.MILLISECONDS.toNanos(400);
    /** How long a slice should take. That depends on the size of its messages, and on whether they spread over lanes. */
    static final long TURN = TimeUnit.MILLISECONDS.toNanos(150);

    /** Where the messages wait. */
    public interface Backlog<T> {
        /** Equal for the messages of one queue. */
        Object queueOf(T due);

        /** How many messages it stands for. */
        int messagesOf(T due);

        /**
         * Searches what is due, without the queues of the given messages.
         *
         * @param from what was due earlier may be ignored
         */
        Page<T> dueBeside(List<T> leftOut, Optional<Instant> from);
    }

    /**
     * The result of such a search.
     *
     * @param batches for one transaction each, the longest due first
     * @param next where the next search begins: before what this one has found, which may turn out to be locked
     */
    public record Page<T>(List<List<T>> batches, Instant next) {
    }

    /** From when to when a queue has dominated a line. */
    private record Dominance<T>(T example, long since, long until) {
        boolean isCampaign() {
            return until - since >= BEGINS_AFTER;
        }
    }

    private final Backlog<T> backlog;
    private final LongSupplier nanos;
    private final AtomicLong lookBackMillis = new AtomicLong();
    private Line first = new Line(1, Optional.empty());

    public Campaigns(Backlog<T> backlog, LongSupplier nanos) {
        this.backlog = backlog;
        this.nanos = nanos;
    }

    /** A message was committed so long after it was due, and searches may have passed its place. Any thread may call this. */
    public void lookBack(Duration late) {
        lookBackMillis.accumulateAndGet(late.toMillis() + 1, Math::max);
    }

    /** Forgets what the further lines have found, and how far they have looked. */
    public void searchAgain() {
        first.behind = null;
    }

    /** Forgets all campaigns. */
    void end() {
        first = new Line(1, Optional.empty());
    }

    /**
     * Hands out a page of the oldest messages, and those of other queues in between. Returns whether any work returned true.
     *
     * @param maxSlice the most batches that a line hands out in its turn
     */
    boolean handOut(List<List<T>> page, int maxSlice, Predicate<List<List<T>>> work, BooleanSupplier isOver) {
        first.batches = new ArrayDeque<>(page);
        if (first.head().isEmpty()) {
            end();
            return work.test(page);
        }
        boolean wentOn = false;
        while (!first.batches.isEmpty() && !isOver.getAsBoolean()) {
            wentOn |= first.takeTurn(List.of(), maxSlice, work, isOver);
        }
        first.batches.clear();
        return wentOn;
    }

    private final class Line {
        private final int number;
        private final Map<Object, Dominance<T>> dominant = new HashMap<>();
        private Deque<List<T>> batches = new ArrayDeque<>();
        private int slice = 1;
        private Optional<Instant> from;
        private @Nullable Long restsUntil;
        private long lastSearchNanos;
        private @Nullable Line behind;

        Line(int number, Optional<Instant> from) {
            this.number = number;
            this.from = from;
        }

        /** Hands out a slice, and lets the next line do the same. */
        boolean takeTurn(List<T> leftOut, int maxSlice, Predicate<List<List<T>>> work, BooleanSupplier isOver) {
            if (batches.isEmpty() && (restsUntil == null || nanos.getAsLong() - restsUntil >= 0)) {
                search(leftOut);
            }
            List<T> head = head();
            long start = nanos.getAsLong();
            boolean wentOn = !batches.isEmpty() && handOutSlice(maxSlice, work);
            if (head.isEmpty() || number == MAX_LINES || isOver.getAsBoolean()) {
                return wentOn;
            }
            List<T> campaigns = campaignsAt(head, start);
            if (campaigns.isEmpty()) {
                return wentOn;
            }
            Line next = behind == null ? new Line(number + 1, from) : behind;
            behind = next;
            boolean othersWentOn = next.takeTurn(Stream.concat(leftOut.stream(), campaigns.stream()).toList(), maxSlice, work, isOver);
            return wentOn || othersWentOn;
        }

        private boolean handOutSlice(int maxSlice, Predicate<List<List<T>>> work) {
            List<List<T>> taken = new ArrayList<>();
            while (taken.size() < slice && !batches.isEmpty()) {
                taken.add(batches.remove());
            }
            long start = nanos.getAsLong();
            boolean wentOn = work.test(taken);
            long fitting = TURN * taken.size() / Math.max(1, nanos.getAsLong() - start);
            slice = (int) Math.max(1, Math.min(fitting, maxSlice));
            return wentOn;
        }

        private void search(List<T> leftOut) {
            long late = lookBackMillis.getAndSet(0);
            for (Line line = first.behind; line != null; line = line.behind) {
                line.from = line.from.map(reached -> reached.minusMillis(late));
            }
            long start = nanos.getAsLong();
            Page<T> page = backlog.dueBeside(leftOut, from);
            long end = nanos.getAsLong();
            restsUntil = end + Math.max(REST, 2 * Math.min(lastSearchNanos, end - start));
            lastSearchNanos = end - start;
            batches = new ArrayDeque<>(page.batches());
            from = Optional.of(page.next());
        }

        /** Empty if the line is too short to have one. */
        List<T> head() {
            List<T> head = new ArrayList<>();
            int messages = 0;
            for (List<T> batch : batches) {
                head.addAll(batch);
                messages += batch.stream().mapToInt(backlog::messagesOf).sum();
                if (messages >= HEAD) {
                    return head;
                }
            }
            return List.of();
        }

        /** Notes the queues that dominate a head, and returns a message of each that has a campaign. */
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
                if (counts.getOrDefault(queue, 0) * SHARE >= all) {
                    dominant.merge(queue, new Dominance<>(example, since, now), (old, any) -> new Dominance<>(example, old.since(), now));
                }
            });
            Predicate<Dominance<T>> hasEnded = one -> now - one.until() > ENDS_AFTER;
            if (dominant.values().stream().anyMatch(hasEnded.and(Dominance::isCampaign))) {
                // its searches have passed the messages of that queue
                behind = null;
            }
            dominant.values().removeIf(hasEnded);
            return dominant.values().stream().filter(Dominance::isCampaign).map(Dominance::example).toList();
        }
    }
}
