package dev.lockstep.pop;

import com.fasterxml.jackson.annotation.JsonIgnore;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.lockstep.claim.Claim;
import dev.lockstep.claim.Delivery;
import dev.lockstep.claim.DeliveryRule;
import dev.lockstep.claim.PopRequest;
import dev.lockstep.claim.PopTarget;
import dev.lockstep.claim.PoppedMessage;
import dev.lockstep.pop.UndeliverablePops.WithMessages;
import dev.lockstep.queue.RetryBackoff;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * What a pop delivers.
 *
 * @param queue empty for a discovery
 * @param release releases the messages, to be called if the client cannot be sent the response
 */
@NullMarked
public record PopResponse(boolean success, String queue, @Nullable String partition, @Nullable String partitionId, String leaseId,
        String consumerGroup, List<PoppedMessage> messages, int partitionsClaimed, @JsonUnwrapped PopMarks marks,
        @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Prefetch prefetch, @JsonIgnore Runnable release) implements WithMessages {
    /**
     * What a consumer has to know that leases messages ahead. It asks with {@code perPartition}.
     *
     * @param allowed whether messages may wait in the consumer
     * @param backlog of the first ordered partition, with the popped messages
     * @param ttlMs how long each message may wait before it expires, or 0 for no limit; absent if all have 0
     * @param sharedAcks true if the acks of several jobs can share a call without a visible effect; otherwise absent
     * @param retryLimit the limit of a work queue, so that the consumer knows which failure makes a dead letter; absent for ordered
     *     partitions
     */
    public record Prefetch(boolean ordered, boolean allowed, long backlog,
                           @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable List<Long> ttlMs,
                           @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Boolean sharedAcks,
                           @JsonInclude(JsonInclude.Include.NON_NULL) @Nullable Long retryLimit, Retries retries) {
        static Prefetch of(Delivery delivery, boolean recordsSteps) {
            Claim first = delivery.claims().getFirst();
            boolean ordered = delivery.decision().shared() == null;
            List<Long> ttls = delivery.messages().stream().map(PoppedMessage::ttlMillis).toList();
            boolean allowed = !first.candidate().rule().countsDeliveries();
            return new Prefetch(ordered, allowed, ordered ? first.candidate().nextOffset() - first.start() : 0,
                ttls.stream().anyMatch(ttl -> ttl > 0) ? ttls : null, allowed && !recordsSteps ? true : null,
                ordered ? null : first.candidate().rule().retryLimit(), Retries.of(first.candidate().rule()));
        }
    }

    /** The queue's {@code retryLimit} and {@code retryBackoff}, so that a consumer can log what follows a failure. */
    public record Retries(long limit, @Nullable RetryBackoff backoff) {
        static Retries of(DeliveryRule rule) {
            return new Retries(rule.retryLimit(), RetryBackoff.ofColumn(rule.retryBackoff()));
        }
    }

    /** @param pops releases the messages if the client cannot be sent the response */
    public static PopResponse of(PopTarget target, PopRequest request, Delivery delivery, Pops pops) {
        return of(target, request, delivery, PopMarks.of(delivery.decision()), pops);
    }

    static PopResponse of(PopTarget target, PopRequest request, Delivery delivery, PopMarks marks, Pops pops) {
        String queue = target.isDiscovery() ? "" : target.queue();
        if (delivery.isEmpty()) {
            return new PopResponse(true, queue, null, null, "", request.group(), List.of(), 0, marks, null, () -> { });
        }
        PoppedMessage first = delivery.messages().getFirst();
        return new PopResponse(true, queue, first.partition(), first.partitionId(), delivery.leaseId(), request.group(),
            delivery.messages(), delivery.claims().size(), marks,
            request.perPartition() > 0 ? Prefetch.of(delivery, pops.recordsSteps()) : null, () -> pops.release(request, delivery));
    }

    @Override
    public IntStream popSizes() {
        return IntStream.of(messages.size());
    }
}
