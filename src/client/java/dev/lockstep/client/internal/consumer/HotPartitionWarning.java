package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.Subscription;
import dev.lockstep.internal.HotPartitionDetector;
import org.jspecify.annotations.NullMarked;

/** Shows the pops of a consumer to a {@link HotPartitionDetector}, and logs its advice. */
@NullMarked
final class HotPartitionWarning {
    private final HotPartitionDetector detector = new HotPartitionDetector();
    private final Subscription subscription;

    HotPartitionWarning(Subscription subscription) {
        this.subscription = subscription;
    }

    synchronized void note(PoppedBatch popped) {
        int threads = subscription.concurrency();
        String partition = popped.messages().getFirst().received().message().partition();
        boolean isOnePartition = popped.messages().stream().allMatch(one -> one.received().message().partition().equals(partition));
        long behindTheFirst = isOnePartition ? popped.prefetch().backlog() - 1 : 0;
        if (detector.note(partition, behindTheFirst, threads, System.nanoTime())) {
            detector.advice("Queue " + subscription.queue() + ": only one of " + threads + " threads works. The")
                .ifPresent(text -> ConsumerContext.LOG.log(System.Logger.Level.WARNING, text));
        }
    }
}
