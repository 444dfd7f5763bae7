package dev.lockstep.group;

import dev.lockstep.group.GroupCursors.QueuePartition;
import dev.lockstep.group.GroupCursors.SeekCursors;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.wake.AfterCommit;
import dev.lockstep.platform.wake.GroupDeleted;
import dev.lockstep.platform.wake.PartitionsReady;
import dev.lockstep.step.Ack;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;

/** Changes where groups read (contract sections E.1, E.2), and notifies their waiting pops of partitions that may be ready now. */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRED)
public class GroupService {
    @Inject
    private GroupCursors positions;

    @Inject
    private GroupRepository groups;
    @Inject
    private GrouplessRepository groupless;
    @Inject
    private AfterCommit afterCommit;

    /**
     * What was deleted.
     *
     * @param cursors how many
     * @param queues the names of the queues on which the group had a cursor or a deleted registration, sorted
     */
    public record Deleted(int cursors, List<String> queues) {
    }

    /**
     * Moves a group on the existing partitions of a queue, and ends its leases there.
     *
     * @param partition null for all partitions
     * @param from the group continues with the first message created at or after this instant; null for the end
     * @return how many partitions; 0 if there is no such queue or partition
     */
    public int seek(Caller caller, String group, String queue, String partition, Instant from) {
        SeekCursors cursors = positions.seek(caller.tenant(), group, queue, partition, from);
        if (!cursors.partitionIds().isEmpty()) {
            afterCommit.fire(List.of(new PartitionsReady(caller.tenant(), queue, cursors.queueId(), group, cursors.partitionIds())));
        }
        return cursors.partitionIds().size();
    }

    /**
     * Deletes a group.
     *
     * @param queue null for all queues
     * @param withRegistrations otherwise the group will start again where its registrations say
     */
    public Deleted delete(Caller caller, String group, String queue, boolean withRegistrations) {
        List<QueuePartition> cursors = positions.deleteCursors(caller.tenant(), group, queue);
        TreeSet<String> queues = new TreeSet<>();
        cursors.forEach(cursor -> queues.add(cursor.queue()));
        if (withRegistrations) {
            queues.addAll(groups.deleteRegistrations(caller.tenant(), group, queue));
            if (group.equals(Ack.QUEUE_MODE)) {
                queues.addAll(groupless.delete(caller.tenant(), queue));
            }
            afterCommit.fire(List.of(new GroupDeleted(caller.tenant(), queue, group, groups.now())));
        }
        notifyAfterCommit(caller.tenant(), group, cursors);
        return new Deleted(cursors.size(), List.copyOf(queues));
    }

    /**
     * Lets a group start at an instant on partitions that it has not read yet.
     *
     * @return the number of its registrations
     */
    public int subscribe(Caller caller, String group, Instant from) {
        List<ConsumerGroup> registrations = groups.lockRegistrations(caller.tenant(), group, null);
        registrations.forEach(registration -> registration.startAt(from));
        notifyAfterCommit(caller.tenant(), group, groups.unreadPartitions(caller.tenant(), group));
        return registrations.size();
    }

    private void notifyAfterCommit(UUID tenant, String group, List<QueuePartition> ready) {
        Map<Long, List<QueuePartition>> byQueue = ready.stream().collect(Collectors.groupingBy(QueuePartition::queueId));
        afterCommit.fire(byQueue.values().stream().map(partitions -> new PartitionsReady(tenant, partitions.get(0).queue(),
            partitions.get(0).queueId(), group, partitions.stream().map(QueuePartition::partitionId).toList())).toList());
    }
}
