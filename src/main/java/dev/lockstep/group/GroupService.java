package dev.lockstep.group;

import dev.lockstep.group.GroupCursors.QueuePartition;
import dev.lockstep.group.GroupCursors.Reach;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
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
     * @throws Refusal conflict if it would skip more than the options allow
     */
    public Reach seek(Caller caller, String group, String queue, String partition, Instant from, SeekOptions options) {
        ReadyPartitions ready = new ReadyPartitions(caller.tenant());
        Reach reach = positions.seek(caller.tenant(), group, queue, partition, from, options.onlyForward(), addingTo(ready, group));
        if (reach.skipped() > options.maxSkipped()) {
            throw new Refusal(ErrorCode.CONFLICT, "the seek would skip %d messages, and at most %d were confirmed; nothing has changed"
                .formatted(reach.skipped(), options.maxSkipped()));
        }
        afterCommit.fire(ready.events());
        return reach;
    }

    /**
     * What a seek would do to the messages that were created before {@code countedAt}.
     *
     * @param from the target, or {@code countedAt} if that is earlier
     */
    public record Preview(Instant countedAt, Instant from, Reach reach) {
    }

    /** Counts for a {@link #seek}, and changes nothing. */
    public Preview preview(Caller caller, String group, String queue, String partition, Instant target) {
        Instant now = groups.now();
        Instant from = target == null || target.isAfter(now) ? now : target;
        return new Preview(now, from, positions.preview(caller.tenant(), group, queue, partition, from));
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
