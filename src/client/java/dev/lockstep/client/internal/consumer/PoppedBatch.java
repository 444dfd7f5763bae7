package dev.lockstep.client.internal.consumer;

import dev.lockstep.client.internal.consumer.PopResult.Prefetch;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.NullMarked;

/** The messages of one pop. */
@NullMarked
record PoppedBatch(Lease lease, List<Leased> messages, Prefetch prefetch) {
    static PoppedBatch of(ConsumerContext context, PopResult popped) {
        context.nextAttempt().learn(popped.retries());
        Lease lease = new Lease(context, popped.leaseId(), popped.messages().size(), popped.prefetch().ordered(),
            !context.isTransactional() && popped.sharesAcks());
        return new PoppedBatch(lease, popped.messages().stream().map(one -> new Leased(one, lease)).toList(), popped.prefetch());
    }

    int largestPayload() {
        return messages.stream().mapToInt(Leased::characters).max().orElse(0);
    }

    /** Splits the messages into runs, each of which one thread handles in order: those of an ordered partition, or a single job. */
    List<List<Leased>> runs() {
        if (!lease.isOrdered()) {
            return messages.stream().map(List::of).toList();
        }
        Map<Long, List<Leased>> runs = new LinkedHashMap<>();
        messages.forEach(one -> runs.computeIfAbsent(one.received().message().partitionId(), _ -> new ArrayList<>()).add(one));
        runs.values().forEach(run -> run.sort(Comparator.comparingLong(one -> one.received().message().offset())));
        return List.copyOf(runs.values());
    }
}
