package dev.lockstep.append;

import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.job.Pace;
import dev.lockstep.platform.job.PeriodicJob;
import dev.lockstep.queue.BacklogBound;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.NullMarked;

/**
 * Tells which queues have reached their {@code maxBacklog}. A small queue is counted in a caller's transaction, once a second. Callers
 * hold locks, so this job counts the large queues, and callers get its last result.
 */
@NullMarked
@ApplicationScoped
public class FullQueues implements PeriodicJob {
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** How long a large queue is still counted after the last call. If it is full, even a rare producer must learn that. */
    private static final long WATCHED_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final long WATCHED_IF_FULL_NANOS = TimeUnit.DAYS.toNanos(1);
    private static final long PAUSES_OF_COUNT = 20;

    /**
     * Counts the unsettled messages of the slowest reader, or all messages if nobody reads the queue. Expired ones do not make it reach
     * the bound, and counting may stop there.
     */
    public interface Readers {
        /** Counts in the caller's transaction, unless that would take long. */
        OptionalLong countIfSmall(BacklogBound bound);

        /** Counts in transactions of its own. */
        long countLarge(BacklogBound bound);
    }

    @Inject
    private Readers readers;
    @Inject
    private Transactions transactions;

    private final Map<Long, Count> counts = new ConcurrentHashMap<>();

    /** The refusal {@code queue_full}, if the queue is. */
    public Optional<Refusal> refusal(BacklogBound bound) {
        long messages = counts.computeIfAbsent(bound.queueId(), _ -> new Count(bound)).ask(bound);
        return messages < bound.most() ? Optional.empty() : Optional.of(new Refusal(ErrorCode.QUEUE_FULL,
            "the queue %s is full: its slowest reader has %d unsettled messages, and maxBacklog is %d"
                .formatted(bound.queue(), messages, bound.most())));
    }

    @Override
    public String name() {
        return "full-queues";
    }

    @Override
    public Duration pause() {
        return Duration.ofNanos(FRESH_NANOS);
    }

    @Override
    public void run(Run run) {
        counts.values().removeIf(Count::isUnused);
        counts.values().stream().filter(count -> count.isLarge && count.pace.hasRested(PAUSES_OF_COUNT))
            .takeWhile(_ -> run.continues()).forEach(count -> count.pace.run(count::countInBackground));
    }

    private final class Count {
        private final Pace pace = new Pace(System::nanoTime);
        private final AtomicInteger counting = new AtomicInteger();
        private volatile BacklogBound bound;
        private volatile long askedAt = System.nanoTime();
        private volatile long countedAt = askedAt - 2 * FRESH_NANOS;
        private volatile long messages;
        private volatile boolean isLarge;

        Count(BacklogBound bound) {
            this.bound = bound;
        }

        long ask(BacklogBound current) {
            bound = current;
            askedAt = System.nanoTime();
            long age = askedAt - countedAt;
            // while another caller renews a count that has just expired, that count will do
            if (!isLarge && age >= (counting.get() > 0 ? 2 * FRESH_NANOS : FRESH_NANOS)) {
                counting.incrementAndGet();
                try {
                    OptionalLong counted = readers.countIfSmall(current);
                    isLarge = counted.isEmpty();
                    note(counted.orElse(age < 2 * FRESH_NANOS ? messages : 0));
                } finally {
                    counting.decrementAndGet();
                }
            }
            return messages;
        }

        void countInBackground() {
            OptionalLong counted = transactions.call(() -> readers.countIfSmall(bound));
            note(counted.orElseGet(() -> readers.countLarge(bound)));
            isLarge = counted.isEmpty();
        }

        boolean isUnused() {
            return System.nanoTime() - askedAt > (isLarge && messages >= bound.most() ? WATCHED_IF_FULL_NANOS : WATCHED_NANOS);
        }

        private void note(long counted) {
            messages = counted;
            countedAt = System.nanoTime();
        }
    }
}
