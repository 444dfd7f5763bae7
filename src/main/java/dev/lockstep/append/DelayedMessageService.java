package dev.lockstep.append;

import dev.lockstep.message.DelayedMessage;
import dev.lockstep.message.DelayedMessageRepository;
import dev.lockstep.message.MessageRepository;
import dev.lockstep.message.PartitionName;
import dev.lockstep.message.PushState;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.json.ReadMemory;
import dev.lockstep.platform.wake.AfterCommit;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/**
 * Appends delayed messages to their partitions when they are due, or cancels them. Both lock the partition first, so only one happens to a
 * message. They were checked for duplicates when they were pushed.
 */
@NullMarked
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRED)
public class DelayedMessageService {
    /** A partition that is locked for long must not delay the messages of others. */
    private static final Duration LOCK_WAIT = Duration.ofMillis(500);

    @Inject
    private Appends appends;
    @Inject
    private DelayedMessageRepository delayed;
    @Inject
    private MessageRepository messages;

    @Inject
    private AfterCommit afterCommit;

    /** Appends the first due messages of these partitions, and returns their number. Does nothing if one of the partitions is gone. */
    public int append(UUID tenant, List<PartitionName> partitions, ReadMemory memory) {
        Pipeline locking = new Pipeline();
        locking.waitAtMost(LOCK_WAIT);
        PushState locked = messages.lockExisting(locking, tenant, partitions);
        List<DelayedMessageRepository.Due> due = delayed.due(locked, memory);
        Pipeline writing = new Pipeline();
        appends.write(writing, Origin.DELAY, tenant, List.of(due.stream().map(DelayedMessageRepository.Due::message).toList()), locked);
        delayed.delete(writing, due);
        delayed.run(writing);
        return due.size();
    }

    /** Makes a message due now. False if it has been appended or cancelled. */
    public boolean run(UUID tenant, String queue, UUID messageId) {
        DelayedMessage.Added added = DelayedMessage.Added.now(0);
        boolean found = lockPartitionOf(tenant, queue, messageId).filter(id -> delayed.makeDue(id, messageId)).isPresent();
        if (found) {
            afterCommit.fire(List.of(added));
        }
        return found;
    }

    /** Deletes a message, which frees its transactionId. False if it has been appended or cancelled. */
    public boolean cancel(UUID tenant, String queue, UUID messageId) {
        return lockPartitionOf(tenant, queue, messageId).filter(id -> delayed.cancel(id, messageId)).isPresent();
    }

    private Optional<Long> lockPartitionOf(UUID tenant, String queue, UUID messageId) {
        return delayed.partitionOf(tenant, queue, messageId)
            .map(name -> messages.lockExisting(new Pipeline(), tenant, List.of(name)).partitions().get(name))
            .map(PushState.LockedPartition::id);
    }
}
