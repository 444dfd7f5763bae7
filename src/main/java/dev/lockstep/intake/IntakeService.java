package dev.lockstep.intake;

import dev.lockstep.ack.AckNotifier;
import dev.lockstep.ack.DeadLetterWriteRepository;
import dev.lockstep.append.Appends;
import dev.lockstep.append.Origin;
import dev.lockstep.intake.IntakeRow.Acked;
import dev.lockstep.intake.IntakeRow.Pushed;
import dev.lockstep.message.MessageRepository;
import dev.lockstep.message.NewMessage;
import dev.lockstep.message.PartitionName;
import dev.lockstep.message.PushState;
import dev.lockstep.message.PushState.LockedPartition;
import dev.lockstep.platform.database.ConcurrentChangeException;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.wake.PartitionsReady;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.NullMarked;

/** Takes rows from the intake. Those of a deleted queue only go. */
@NullMarked
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRED)
public class IntakeService {
    @Inject
    private IntakeRepository intake;
    @Inject
    private Appends appends;
    @Inject
    private MessageRepository partitions;
    @Inject
    private AckNotifier acks;

    /**
     * Appends the pushes in their order, and tells of the acks. False if another node has the turn, or has taken some of the rows.
     *
     * @param patience how long to wait for each lock
     */
    public boolean move(List<IntakeRow> rows, Duration patience) {
        if (!intake.takeTurn(rows, patience)) {
            return false;
        }
        List<NewMessage> messages = new ArrayList<>();
        Map<String, Long> queueIds = new HashMap<>();
        List<PartitionsReady> settled = new ArrayList<>();
        for (IntakeRow row : rows) {
            String queue = row.queue();
            Pushed pushed = row.pushed();
            Acked acked = row.acked();
            if (queue != null && pushed != null) {
                messages.add(pushed.message(queue));
                queueIds.put(queue, row.queueId());
            } else if (queue != null && acked != null) {
                settled.add(new PartitionsReady(Caller.DEFAULT_TENANT, queue, row.queueId(), acked.group(), List.of(acked.partitionId())));
            }
        }
        Pipeline writing = new Pipeline();
        if (!messages.isEmpty()) {
            PushState state = appends.lock(Origin.SQL, Caller.DEFAULT_TENANT, messages);
            if (!state.partitions().entrySet().stream()
                    .allMatch(one -> Objects.equals(queueIds.get(one.getKey().queue()), one.getValue().queueId()))) {
                throw queueIsGone();
            }
            appends.write(writing, Origin.SQL, Caller.DEFAULT_TENANT, List.of(messages), state);
        }
        delete(writing, rows);
        acks.notifyOfCompleted(settled);
        return true;
    }

    /** Makes a push that cannot be appended a dead letter. False as for {@link #move}. */
    public boolean giveUp(IntakeRow row, String error, Duration patience) {
        if (!intake.takeTurn(List.of(row), patience)) {
            return false;
        }
        List<PartitionName> target = List.of(new PartitionName(Objects.requireNonNull(row.queue()), row.lane().partition()));
        Pipeline creating = new Pipeline();
        partitions.createPartitions(creating, Caller.DEFAULT_TENANT, target);
        LockedPartition partition = partitions.lockExisting(creating, Caller.DEFAULT_TENANT, target).partitions().get(target.get(0));
        if (partition == null || partition.queueId() != row.queueId()) {
            throw queueIsGone();
        }
        Pipeline writing = new Pipeline();
        DeadLetterWriteRepository.addOfIntake(writing, row.id(), partition.id(), error);
        delete(writing, List.of(row));
        acks.countDeadLettersAfterCommit(1);
        return true;
    }

    private void delete(Pipeline writing, List<IntakeRow> rows) {
        Rows<Void> deleted = IntakeRepository.delete(writing, rows);
        intake.run(writing);
        if (deleted.count() < rows.size()) {
            throw queueIsGone();
        }
    }

    private static ConcurrentChangeException queueIsGone() {
        return new ConcurrentChangeException("a queue was purged or deleted while pushes to it were being appended");
    }
}
