package dev.lockstep.client;

import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Warns if the threads of a consumer are idle beside a backlog, because all of it is in one ordered partition. */
@NullMarked
final class HotPartitionWarning {
    private static final long PATIENCE = TimeUnit.SECONDS.toNanos(3);
    private static final long BETWEEN_WARNINGS = TimeUnit.MINUTES.toNanos(10);

    private final Subscription subscription;
    private @Nullable String crowded;
    private long since;
    private long warnedAt = System.nanoTime() - BETWEEN_WARNINGS;

    HotPartitionWarning(Subscription subscription) {
        this.subscription = subscription;
    }

    synchronized void note(PoppedBatch popped) {
        int threads = subscription.concurrency();
        String partition = popped.messages().get(0).received().message().partition();
        boolean isCrowded = threads > 1 && popped.prefetch() != null && popped.prefetch().backlog() > threads
            && popped.messages().stream().allMatch(one -> one.received().message().partition().equals(partition));
        long now = System.nanoTime();
        if (!isCrowded || !partition.equals(crowded)) {
            crowded = isCrowded ? partition : null;
            since = now;
        } else if (now - since >= PATIENCE && now - warnedAt >= BETWEEN_WARNINGS) {
            warnedAt = now;
            ConsumerContext.LOG.log(System.Logger.Level.WARNING,
                "Queue " + subscription.queue() + ": only one of " + threads + " threads works. The"
                + " whole backlog is in the partition " + partition + ", which is read in order. Push to more partitions, or set"
                + " ordered: false on the queue and push without a partition.");
        }
    }
}
