package dev.lockstep.workqueue;

import dev.lockstep.claim.Candidate;
import dev.lockstep.claim.ClaimDecision;
import dev.lockstep.claim.DeliveryRule;
import dev.lockstep.claim.DeliveryRule.Verdict;
import dev.lockstep.claim.GivenUp;
import dev.lockstep.step.Push;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * Decides what a shared cursor hands out. The cursor moves over the messages of the usual priority. Those with another one become open
 * messages as soon as they are seen, ahead of the cursor, and wait there like retries. A higher priority comes first, then what is open.
 */
@NullMarked
final class HandOutDecision {
    static final int USUAL_PRIORITY = Push.DEFAULT_PRIORITY;
    private static final int HIGHEST_PRIORITY = 9;
    /** Where a message was found. */
    enum Source {
        /** Among the open messages that are due. */
        OPEN,
        /** Beyond what was scanned, with a priority of its own. */
        RANKED,
        /** Next behind the cursor. */
        NEXT
    }

    /** Whose turn it is. */
    enum Order {
        BY_PRIORITY,
        /** More messages wait than were scanned, and one of them may have the highest priority. */
        NOT_KNOWN_YET,
        /**
         * The queue is ordered again. Each ack still settles its message alone, so messages are handed out one at a time. The state has
         * only the first open message, also if it is leased or not due.
         */
        BY_OFFSET
    }

    /**
     * A message that may be handed out.
     *
     * @param isWanted false if it is not for the group, or retention has removed it
     * @param expiries null as long as no lease of it has expired; otherwise how many did that had no other message
     * @param limitValue what it counts for if limits go by a field
     */
    record Item(Source source, long offset, int priority, Instant dueAt, boolean isWanted, boolean isExpired,
                long bytes, String limitValue, int attempts, int failures, @Nullable Integer expiries) {
        Item unwanted() {
            return new Item(source, offset, priority, dueAt, false, isExpired, bytes, limitValue, attempts, failures, expiries);
        }

        /** The same while a consumer has it or is settling it, so that it is neither due nor given up. */
        Item leasedAt(Instant now) {
            Instant until = ClaimDecision.latest(dueAt, now.plus(ClaimDecision.BUSY));
            return new Item(source, offset, priority, until, true, false, bytes, limitValue, attempts, failures, null);
        }
    }

    /**
     * The locked cursor, and what was read behind it.
     *
     * @param scanned up to where the items have all messages with a priority of their own
     * @param ahead how many messages behind the cursor had become open before
     * @param hasAllNext whether they also have all others up to there
     * @param page the most open messages of each priority that they have
     */
    record State(Instant now, long committed, long scanned, long ahead, boolean hasAllNext, long page, DeliveryRule rule, Order order,
                 List<Item> items) {
        Verdict judge(Item item) {
            return rule.judge(new DeliveryRule.Facts(item.isWanted(), item.isExpired(), item.dueAt(), item.expiries()), now);
        }

        boolean dropsAny() {
            return items.stream().anyMatch(item -> judge(item).isDropped());
        }
    }

    private final State state;
    private final Deque<Item> next = new ArrayDeque<>();
    private final PriorityQueue<Item> waiting = new PriorityQueue<>(
        Comparator.comparingInt(Item::priority).reversed().thenComparing(Item::dueAt).thenComparingLong(Item::offset));
    private final Set<Item> ranked = new LinkedHashSet<>();
    private final List<Item> dropped = new ArrayList<>();
    private final List<GivenUp> givenUp = new ArrayList<>();
    /** The highest priority of which more open messages may be due than were read. Nothing may overtake them. */
    private final int unread;
    private long committed;
    private long ahead;
    private long passed;
    private @Nullable List<Long> chosenOffsets;
    private boolean hasHandedOut;
    HandOutDecision(State state) {
        this.state = state;
        this.committed = state.committed();
        this.ahead = state.ahead();
        state.items().stream().sorted(Comparator.comparingLong(Item::offset)).forEach(this::add);
        this.unread = state.items().stream().filter(item -> item.source() == Source.OPEN)
            .collect(Collectors.groupingBy(Item::priority, Collectors.counting())).entrySet().stream()
            .filter(lane -> lane.getValue() >= state.page()).mapToInt(Map.Entry::getKey).max().orElse(-1);
    }

    private void add(Item item) {
        if (item.source() == Source.NEXT) {
            if (item.offset() <= state.scanned()) {
                next.add(item);
            }
            return;
        }
        if (item.source() == Source.RANKED) {
            ahead++;
            passed++;
        }
        if (!drops(item)) {
            if (item.source() == Source.RANKED) {
                ranked.add(item);
            }
            if (state.judge(item) != Verdict.WAIT) {
                waiting.add(item);
            }
        }
    }

    /** Whether the message is settled without a delivery. */
    private boolean drops(Item item) {
        Verdict verdict = state.judge(item);
        if (verdict.isGivenUp()) {
            givenUp.add(new GivenUp(item.offset(), verdict, item.attempts(), Objects.requireNonNullElse(item.expiries(), 0)));
        }
        return verdict.isDropped() && dropped.add(item);
    }

    /** Hands out nothing but the first of these messages that waits. */
    HandOutDecision choosing(List<Long> offsets) {
        Optional<Item> chosen = waiting.stream().filter(item -> offsets.contains(item.offset()))
            .min(Comparator.comparingInt(item -> offsets.indexOf(item.offset())));
        waiting.clear();
        chosen.ifPresent(waiting::add);
        chosenOffsets = offsets;
        return this;
    }

    /** The message whose turn it is. */
    Optional<Item> first() {
        while (!next.isEmpty() && drops(next.getFirst())) {
            moveOver(next.removeFirst());
        }
        if (next.isEmpty() && state.hasAllNext()) {
            committed = Math.max(committed, state.scanned());
            ahead = 0;
        }
        Optional<Item> usual = Optional.ofNullable(next.peekFirst()).filter(item -> state.judge(item) != Verdict.WAIT);
        boolean mayHaveUnread = next.isEmpty() && !state.hasAllNext();
        Optional<Item> open = Optional.ofNullable(waiting.peek());
        List<Long> chosen = chosenOffsets;
        if (state.order() == Order.BY_OFFSET) {
            return (isOpenFirst() ? open : usual).filter(item -> !hasHandedOut && (chosen == null || chosen.contains(item.offset())));
        }
        if (chosen != null) {
            return open;
        }
        if (state.order() == Order.NOT_KNOWN_YET) {
            return open.filter(item -> item.priority() == HIGHEST_PRIORITY);
        }
        return open.filter(item -> item.priority() >= USUAL_PRIORITY || (usual.isEmpty() && !mayHaveUnread)).or(() -> usual)
            .filter(item -> item.priority() > unread || (item.priority() == unread && item.source() == Source.OPEN));
    }

    /** Whether no message behind the cursor has a lower offset than the first open one. */
    private boolean isOpenFirst() {
        long lowestNext = !next.isEmpty() ? next.getFirst().offset() : state.hasAllNext() ? Long.MAX_VALUE : committed + 1;
        return firstOpen().filter(item -> item.offset() <= lowestNext).isPresent();
    }

    private Optional<Item> firstOpen() {
        return state.items().stream().filter(item -> item.source() == Source.OPEN).findFirst();
    }

    /** In an ordered queue: until when the lease or the delay of the first message holds all others back. */
    Optional<Instant> blockedUntil() {
        return state.order() == Order.BY_OFFSET && isOpenFirst()
            ? firstOpen().filter(item -> !dropped.contains(item)).map(Item::dueAt).filter(state.now()::isBefore) : Optional.empty();
    }

    /** All messages between two of the usual priority have one of their own, unless none is ahead: then a filter left them out. */
    private void moveOver(Item item) {
        ahead = Math.max(0, ahead - (item.offset() - committed - 1));
        committed = item.offset();
        passed++;
    }

    /**
     * Takes messages for one lease. One with which a consumer may have crashed gets a lease of its own, if the queue counts that.
     *
     * @param bytes the most of all messages together; a single one may have more
     * @param allowed which messages a limit was asked for
     */
    List<Item> take(long messages, long bytes, Predicate<Item> allowed) {
        List<Item> taken = new ArrayList<>();
        long left = bytes;
        long most = first().map(item -> state.rule().most(messages, state.judge(item))).orElse(0L);
        for (Optional<Item> first = first(); first.filter(allowed).isPresent() && taken.size() < most; first = first()) {
            Item item = first.orElseThrow();
            left -= item.bytes() + Candidate.BYTES_PER_MESSAGE;
            if (!taken.isEmpty() && (left < 0 || state.judge(item) == Verdict.DELIVER_ALONE)) {
                break;
            }
            if (item.source() == Source.NEXT) {
                moveOver(next.removeFirst());
            } else {
                ranked.remove(waiting.remove());
            }
            taken.add(item);
            hasHandedOut = true;
        }
        return taken;
    }

    /** When the next message behind the cursor may be delivered, if it was read. */
    Optional<Instant> nextRipeAt() {
        return Optional.ofNullable(next.peekFirst()).map(Item::dueAt);
    }

    long committed() {
        return committed;
    }

    long ahead() {
        return Math.max(0, ahead);
    }

    /** How many messages have left the log for the group. */
    long passed() {
        return passed;
    }

    /** Messages that become open without a lease. */
    Set<Item> ranked() {
        return ranked;
    }

    List<Item> dropped() {
        return dropped;
    }

    List<GivenUp> givenUp() {
        return givenUp;
    }
}
