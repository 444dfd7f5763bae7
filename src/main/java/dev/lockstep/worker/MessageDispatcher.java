package dev.lockstep.worker;

import dev.lockstep.hold.HandlerQueue;
import dev.lockstep.hold.Recheck;
import dev.lockstep.worker.MessageSource.Poll;
import java.util.Optional;
import org.jspecify.annotations.NullMarked;

/** Finds the next work for the slots of a handler. This is the only place that chooses between locking and leasing. */
@NullMarked
final class MessageDispatcher {
    private final RunningHandler worker;
    private final HandlerQueue queue;
    private final LockingSource locking;
    private final LeasingSource leasing;

    MessageDispatcher(RunningHandler worker, HandlerQueue queue, LeasingSource leasing, MessageSource.Services services) {
        this.worker = worker;
        this.queue = queue;
        this.leasing = leasing;
        this.locking = new LockingSource(worker, queue, services, leasing);
    }

    /** Empty if there is nothing to do. Otherwise the caller must end the assignment. */
    Optional<Assignment> next() {
        if (leasing.choosesPartitions()) {
            return leasing.takeBuffered().or(leasing::pollAnyPartition);
        }
        while (leasing.needsMessages() && worker.isWorking() && !queue.isClosed()) {
            Optional<Long> partition = queue.nextPartition();
            Optional<Assignment> taken = partition.flatMap(this::poll).or(leasing::takeBuffered);
            if (taken.isPresent() || partition.isEmpty()) {
                return taken;
            }
        }
        return leasing.takeBuffered();
    }

    private MessageSource sourceFor(long partitionId) {
        return worker.plan().isTransactional() && !queue.isShared(partitionId) && !queue.hasLimits() ? locking : leasing;
    }

    private Optional<Assignment> poll(long partitionId) {
        Poll poll = Poll.nothing(Recheck.after(MessageSource.PAUSE));
        try {
            poll = sourceFor(partitionId).poll(partitionId);
            return poll.assignment();
        } finally {
            if (poll.assignment().isEmpty() || !worker.plan().isTransactional()) {
                queue.release(partitionId, poll.recheck());
                // each buffered message needs a slot, and so does a partition that has more; the caller is one of these slots
                worker.wake(worker.buffer().size() + (poll.recheck().equals(Recheck.NOW) ? 1 : 0) - 1);
            }
        }
    }
}
