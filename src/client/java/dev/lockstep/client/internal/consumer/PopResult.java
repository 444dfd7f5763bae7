package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.ReceivedMessage;
import dev.lockstep.internal.Backoff;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * What a pop has leased, and what the server says of the queue.
 *
 * @param messages at least one
 * @param sharesAcks whether their acks may share calls with others
 * @param retries empty if the server has not told them
 */
@NullMarked
public record PopResult(String leaseId, List<Delivery> messages, Prefetch prefetch, boolean sharesAcks, Optional<Retries> retries) {
    /**
     * One message.
     *
     * @param receipt the server's name for this delivery, which an ack in SQL needs
     * @param failures how many of its earlier deliveries have failed
     * @param hasRetryLeft whether the queue's limit allows another failure; false if the server has not told the limit
     * @param ttlMillis what was left of its time to live at the pop; 0 if it has none
     */
    public record Delivery(ReceivedMessage received, String receipt, int failures, boolean hasRetryLeft, long ttlMillis) {
    }

    /**
     * Whether messages may wait in a consumer.
     *
     * @param allowed false if the queue has limits or {@code maxDeliveries}
     * @param backlog of the first ordered partition, with the popped messages
     */
    public record Prefetch(boolean ordered, boolean allowed, long backlog) {
    }

    /** The queue's {@code retryLimit} and {@code retryBackoff}. Without a back-off, its first delay is zero. */
    public record Retries(long limit, Backoff backoff) {
    }
}
