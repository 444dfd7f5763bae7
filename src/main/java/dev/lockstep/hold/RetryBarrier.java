package dev.lockstep.hold;

import dev.lockstep.hold.HandlerQueue.Found;
import dev.lockstep.hold.HeldRepository.Own;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/**
 * Keeps a sequential consumer of a work queue from passing a message that waits for its retry. The database knows which message that is,
 * so the order survives a restart, and an operator's {@code retry} or {@code skip} takes effect.
 */
@NullMarked
public final class RetryBarrier {
    private static final long POLL_MILLIS = 250;

    private final HandlerQueue queue;
    /** True at the start, because an earlier run may have left a retry. */
    private volatile boolean mayBlock = true;
    private volatile Optional<Own> redelivered = Optional.empty();

    public RetryBarrier(HandlerQueue queue) {
        this.queue = queue;
    }

    /** Records that a message will be delivered again. */
    public void blockAt(HeldMessage message) {
        redelivered = Optional.of(new Own(message.partitionId(), message.message().offset(), message.token()));
        mayBlock = true;
    }

    /** Leases the blocking message if it is due, and otherwise says how long to wait. Empty if no message blocks. */
    public Optional<Found> poll(long partitionId) {
        Optional<Own> own = redelivered;
        // either partition may be that of a deleted queue with this name, and only the database knows which
        boolean concernsPartition = own.isEmpty() || own.get().partitionId() == partitionId || queue.isShared(partitionId);
        return mayBlock && concernsPartition ? lease(queue.firstRetry(own, true)) : Optional.empty();
    }

    /** Like {@link #poll}, for a consumer with a selector: other failed messages may be for other consumers. */
    public Optional<Found> pollOwn() {
        Optional<Own> own = redelivered;
        return mayBlock && own.isPresent() ? lease(queue.firstRetry(own, false)) : Optional.empty();
    }

    private Optional<Found> lease(Optional<HeldRepository.PendingRetry> first) {
        mayBlock = first.isPresent();
        return first.map(retry -> {
            List<HeldMessage> leased = retry.millisLeft() > 0 ? List.of() : queue.leaseOffset(retry.offset()).messages();
            long wait = retry.millisLeft() > 0 ? Math.min(retry.millisLeft(), POLL_MILLIS) : POLL_MILLIS;
            return new Found(leased, leased.isEmpty() ? Recheck.after(Duration.ofMillis(wait)) : Recheck.NOW);
        });
    }
}
