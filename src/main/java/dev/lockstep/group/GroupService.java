package dev.lockstep.group;

import dev.lockstep.group.GroupCursors.QueuePartition;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.wake.AfterCommit;
import dev.lockstep.platform.wake.GroupDeleted;
import dev.lockstep.platform.wake.ReadyPartitions;
import dev.lockstep.step.Ack;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Consumer;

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
        ReadyPartitions ready = new ReadyPartitions(caller.tenant());
        int partitions = positions.seek(caller.tenant(), group, queue, partition, from, addingTo(ready, group));
        afterCommit.fire(ready.events());
        return partitions;
    }

    /**
     * Deletes a group.
     *
     * @param queue null for all queues
     * @param withRegistrations otherwise the group will start again where its registrations say
     */
    public Deleted delete(Caller caller, String group, String queue, boolean withRegistrations) {
        ReadyPartitions ready = new ReadyPartitions(caller.tenant());
        TreeSet<String> queues = new TreeSet<>();
        int cursors = positions.deleteCursors(caller.tenant(), group, queue,
            addingTo(ready, group).andThen(cursor -> queues.add(cursor.queue())));
        if (withRegistrations) {
            queues.addAll(groups.deleteRegistrations(caller.tenant(), group, queue));
            if (group.equals(Ack.QUEUE_MODE)) {
                queues.addAll(groupless.delete(caller.tenant(), queue));
            }
            afterCommit.fire(List.of(new GroupDeleted(caller.tenant(), queue, group, groups.now())));
        }
        afterCommit.fire(ready.events());
        return new Deleted(cursors, List.copyOf(queues));
    }

    /**
     * Lets a group start at an instant on partitions that it has not read yet.
     *
     * @return the number of its registrations
     */
    public int subscribe(Caller caller, String group, Instant from) {
        List<ConsumerGroup> registrations = groups.lockRegistrations(caller.tenant(), group, null);
        registrations.forEach(registration -> registration.startAt(from));
        ReadyPartitions ready = new ReadyPartitions(caller.tenant());
        registrations.forEach(registration -> groups.unreadPartitions(registration.queueId(), group).forEach(addingTo(ready, group)));
        afterCommit.fire(ready.events());
        return registrations.size();
    }

    private static Consumer<QueuePartition> addingTo(ReadyPartitions ready, String group) {
        return partition -> ready.add(partition.queueId(), partition.queue(), group, partition.partitionId());
    }
}
