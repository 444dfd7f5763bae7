package dev.lockstep.append;

import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.queue.BacklogBound;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;

/** Tells which queues have reached their {@code maxBacklog}. It counts in the caller's transaction, once a second for each queue. */
@NullMarked
@ApplicationScoped
public class FullQueues {
    private static final long FRESH_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Counts backlogs. */
    public interface Readers {
        /**
         * The unsettled messages of the slowest reader; all messages if nobody reads the queue. Expired ones do not make it reach the
         * bound, and counting may stop there.
         */
        long largestBacklog(long queueId, long bound);
    }

    private record Count(long messages, long countedAt) {
        boolean isStale() {
            return System.nanoTime() - countedAt > FRESH_NANOS;
        }
    }

    @Inject
    private Readers readers;

    private final Map<Long, Count> counts = new ConcurrentHashMap<>();

    /** The refusal {@code queue_full}, if the queue is. */
    public Optional<Refusal> refusal(BacklogBound bound) {
        Count count = counts.get(bound.queueId());
        if (count == null || count.isStale()) {
            counts.values().removeIf(Count::isStale);
            count = new Count(readers.largestBacklog(bound.queueId(), bound.most()), System.nanoTime());
            counts.put(bound.queueId(), count);
        }
        return count.messages() < bound.most() ? Optional.empty() : Optional.of(new Refusal(ErrorCode.QUEUE_FULL,
            "the queue %s is full: its slowest reader has %d unsettled messages, and maxBacklog is %d"
                .formatted(bound.queue(), count.messages(), bound.most())));
    }
}
