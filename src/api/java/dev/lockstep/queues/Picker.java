package dev.lockstep.queues;

import dev.lockstep.step.Push;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.NullMarked;

/**
 * Selects the messages of a queue that match a consumer's predicate, by browsing and then leasing them. This class is thread-safe.
 *
 * <p>A picker remembers how far it has scanned. It rescans periodically to find messages that other consumers have released, but spends at
 * most about a tenth of its time on rescans.
 */
@NullMarked
public final class Picker {
    private static final int PAUSE_FACTOR = 10;
    /** So that a short queue is always read from its start. */
    private static final long FREE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Function<Peek, List<Peek.Found>> peek;
    private final Predicate<Head> wanted;
    private final LongSupplier clock;
    private final Deque<Scan> scans = new ArrayDeque<>();
    private final AtomicLong passingNanos = new AtomicLong();

    /** Creates a picker. The predicate must always return the same result for the same message. */
    public Picker(String queue, Function<Peek, List<Peek.Found>> peek, Predicate<Head> wanted) {
        this(queue, peek, wanted, System::nanoTime);
    }

    Picker(String queue, Function<Peek, List<Peek.Found>> peek, Predicate<Head> wanted, LongSupplier clock) {
        this.clock = clock;
        this.peek = peek;
        this.wanted = wanted;
        scans.add(new Scan(Peek.ofNamed(queue, true)));
        scans.add(new Scan(Peek.ofDefault(queue, true)));
    }

    /**
     * Leases the next wanted message, without waiting.
     *
     * @param take gets a partition and offsets, like {@code Queues.take}
     * @param offset returns the offset of a message that {@code take} has leased
     */
    public synchronized <T> Optional<T> next(BiFunction<String, List<Long>, Optional<T>> take, ToLongFunction<T> offset) {
        scans.add(scans.remove());
        return scans.getFirst().next(take, offset).or(() -> scans.getLast().next(take, offset));
    }

    /** Restarts the scan. Call this after the consumer has released messages. */
    public synchronized void startOver() {
        scans.forEach(Scan::startOver);
    }

    /** Makes the message that was leased last the next one again. Call this if it was released before anybody has seen it. */
    public synchronized void putBack(Head message) {
        scans.stream().filter(scan -> scan.first.isOfDefault() == message.partition().equals(Push.DEFAULT_PARTITION))
            .forEach(scan -> scan.found.add(0, message));
    }

    /** Whether passing other messages has taken so long that a new consumer should go on with this picker. Never blocks. */
    public boolean isWorthKeeping() {
        return passingNanos.get() > FREE_NANOS;
    }

    private final class Scan {
        private final Peek first;
        private final List<Head> found = new ArrayList<>();
        private Peek next;
        private long againAt = clock.getAsLong();
        private boolean sawEnd;
        private long ownPassingNanos;
        private long emptyPageNanos;
        private long restUntil = clock.getAsLong();

        Scan(Peek first) {
            this.first = first;
            this.next = first;
        }

        void startOver() {
            found.clear();
            next = first;
            sawEnd = false;
            passingNanos.addAndGet(-ownPassingNanos);
            ownPassingNanos = 0;
            againAt = clock.getAsLong() - FREE_NANOS;
        }

        <T> Optional<T> next(BiFunction<String, List<Long>, Optional<T>> take, ToLongFunction<T> offset) {
            // named partitions take turns, so their pass is finished first
            boolean startsOver = found.isEmpty() && (sawEnd || first.isOfDefault()) && isDue();
            if (startsOver) {
                startOver();
            }
            Optional<T> taken = goOn(take, offset);
            if (taken.isEmpty() && !startsOver && isDue()) {
                startOver();
                return goOn(take, offset);
            }
            return taken;
        }

        private boolean isDue() {
            return clock.getAsLong() - againAt >= 0;
        }

        private <T> Optional<T> goOn(BiFunction<String, List<Long>, Optional<T>> take, ToLongFunction<T> offset) {
            List<Long> missed = List.of();
            while (!found.isEmpty() || look()) {
                List<Long> offsets = found.stream().limit(first.isOfDefault() ? Queues.MAX_OFFSETS : 1).map(Head::offset).toList();
                if (offsets.equals(missed)) {
                    // a pause or a limit holds them back, and no later message may overtake them
                    break;
                }
                Optional<T> taken = take.apply(found.getFirst().partition(), offsets);
                if (taken.isPresent()) {
                    found.subList(0, offsets.indexOf(offset.applyAsLong(taken.get())) + 1).clear();
                    return taken;
                }
                if (first.isOfDefault()) {
                    missed = offsets;
                    next = new Peek(first.queue(), first.partition(), found.stream().mapToLong(Head::offset).min().orElseThrow() - 1, true);
                    found.clear();
                } else {
                    found.removeFirst();
                }
            }
            return Optional.empty();
        }

        /**
         * A server may pass many finished partitions for one empty page. If that has been slow twice in a row, the scan rests. A slow
         * network or database is no reason, and shows in the other scan too.
         */
        private void chargeEmptyPage(long nanos) {
            long usual = scans.stream().filter(scan -> scan.first.isOfDefault()).mapToLong(scan -> scan.emptyPageNanos).sum();
            long excess = Math.min(nanos, emptyPageNanos) - PAUSE_FACTOR * usual - FREE_NANOS;
            emptyPageNanos = nanos;
            if (!first.isOfDefault() && excess > 0) {
                restUntil = clock.getAsLong() + PAUSE_FACTOR * excess;
            }
        }

        /** Reads on until it has found something. Expired messages are taken too, which gives them up. */
        private boolean look() {
            while (found.isEmpty()) {
                long start = clock.getAsLong();
                if (start - restUntil < 0) {
                    return false;
                }
                List<Peek.Found> page = peek.apply(next);
                if (page.isEmpty()) {
                    sawEnd = true;
                    chargeEmptyPage(clock.getAsLong() - start);
                    return false;
                }
                page.stream().filter(message -> message.expired() || wanted.test(message.head()))
                    .sorted(Comparator.comparingInt(Peek.Found::priority).reversed()).map(Peek.Found::head).forEach(found::add);
                next = next.behind(page);
                long passing = found.isEmpty() && !sawEnd ? clock.getAsLong() - start : 0;
                againAt += PAUSE_FACTOR * passing;
                ownPassingNanos += passing;
                passingNanos.addAndGet(passing);
            }
            return true;
        }
    }
}
