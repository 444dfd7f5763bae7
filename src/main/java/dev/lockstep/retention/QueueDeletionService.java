package dev.lockstep.retention;

import dev.lockstep.message.DelayedMessageRepository;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.wake.AfterCommit;
import dev.lockstep.platform.wake.GroupDeleted;
import dev.lockstep.platform.wake.ReadyPartitions;
import dev.lockstep.queue.EncryptedQueueRepository;
import dev.lockstep.timer.WaitingTimerRepository;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * Deletes a queue and everything that names it, in one transaction (contract section F.3). Its pending timers stay, and create the queue
 * again when they fire.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRED)
public class QueueDeletionService {
    @Inject
    private PurgeRepository purges;

    @Inject
    private QueueDeletionRepository repository;
    @Inject
    private DelayedMessageRepository delayed;
    @Inject
    private AfterCommit afterCommit;
    @Inject
    private WaitingTimerRepository waitingTimers;
    @Inject
    private EncryptedQueueRepository encrypted;

    /** Like {@link #delete}, but the next queue of this name is not encrypted, even if this one is gone already. */
    public boolean deleteAndEndEncryption(UUID tenant, String queue) {
        boolean existed = delete(tenant, queue);
        encrypted.forgetDeleted(tenant, queue);
        return existed;
    }

    /** Whether there was such a queue. If it was encrypted, the next one of its name is too. */
    public boolean delete(UUID tenant, String queue) {
        Optional<QueueDeletionRepository.LockedQueue> locked = repository.lockToDelete(tenant, queue);
        locked.ifPresent(found -> {
            repository.deleteIncoming(found.id());
            repository.delete(found);
            // all messages of a queue with the same name will be new
            afterCommit.fire(List.of(new GroupDeleted(tenant, queue, null, Instant.EPOCH)));
        });
        if (repository.deleteBuffered(tenant, queue) || locked.isPresent()) {
            waitingTimers.notePurge(tenant, queue);
        }
        return locked.isPresent();
    }

    /**
     * Removes all messages of a queue, and returns their number. Options, groups, dead letters and timers stay.
     *
     * @throws Refusal not_found if there is no such queue
     */
    public long purge(UUID tenant, String queue) {
        QueueDeletionRepository.QueueToPurge locked = repository.lockToPurge(tenant, queue)
            .orElseThrow(() -> new Refusal(ErrorCode.NOT_FOUND, "Queue not found"));
        long purged = delayed.count(locked.id());
        ReadyPartitions ready = new ReadyPartitions(tenant);
        for (QueueDeletionRepository.PageToPurge page : locked.pages()) {
            purged += purges.purge(page.partitions().ids(), page.cursors());
            page.cursors().forEach(cursor -> ready.add(locked.id(), queue, cursor.group(), cursor.partitionId()));
        }
        purged += repository.deleteIncoming(locked.id());
        repository.deleteBuffered(tenant, queue);
        waitingTimers.notePurge(tenant, queue);
        // pops must not wait for leases and delays that have ended
        afterCommit.fire(ready.events());
        return purged;
    }
}
