package dev.lockstep.internal;

import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Notices that a consumer's slots are idle beside a backlog, because all of it is in one ordered partition. */
@NullMarked
public final class HotPartitionDetector {
    private static final long PATIENCE = TimeUnit.SECONDS.toNanos(3);
    private static final long BETWEEN_WARNINGS = TimeUnit.MINUTES.toNanos(10);

    private @Nullable String partition;
    private long since;
    private boolean idle;
    private @Nullable Long warnedAt;

    /**
     * Notes that a message goes to the handler. Returns whether it is time for a warning.
     *
     * @param waiting how many messages have to wait for it
     * @param now in nanoseconds
     */
    public synchronized boolean note(String itsPartition, long waiting, int slots, long now) {
        boolean isCrowded = slots > 1 && waiting >= slots;
        if (!isCrowded || !itsPartition.equals(partition)) {
            partition = isCrowded ? itsPartition : null;
            since = now;
        }
        idle = now - since >= PATIENCE;
        if (!idle || (warnedAt != null && now - warnedAt < BETWEEN_WARNINGS)) {
            return false;
        }
        warnedAt = now;
        return true;
    }

    /** The advice for the operator while slots are idle. It continues a text that ends with "the". */
    public synchronized Optional<String> advice(String lead) {
        return Optional.ofNullable(partition).filter(name -> idle).map(name -> lead + " whole backlog is in the partition "
            + name + ", which is read in order. Push to more partitions, or set ordered: false on the queue and push without a partition.");
    }
}
