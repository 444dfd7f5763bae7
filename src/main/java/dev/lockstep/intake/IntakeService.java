package dev.lockstep.intake;

import dev.lockstep.ack.AckNotifier;
import dev.lockstep.ack.DeadLetterWriteRepository;
import dev.lockstep.append.Appends;
import dev.lockstep.append.Origin;
import dev.lockstep.intake.IntakeRow.Acked;
import dev.lockstep.message.MessageRepository;
import dev.lockstep.message.NewMessage;
import dev.lockstep.message.PartitionName;
import dev.lockstep.message.PushState;
import dev.lockstep.message.PushState.LockedPartition;
import dev.lockstep.platform.database.ConcurrentChangeException;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.timer.TimerFiring;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Supplier;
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
    @Inject
    private TimerFiring timers;

    /**
     * Appends the pushes in their order, and tells of the acks. False if another node has the turn, or has taken some of the rows.
     *
     * @param patience how long to wait for each lock
     */
    public boolean move(List<IntakeRow> rows, Duration patience) {
        if (!intake.takeTurn(rows, patience)) {
            return false;
        }
        long lostQueue = rows.stream().filter(row -> row.queue() == null).mapToLong(IntakeRow::queueId).max().orElse(0);
        if (lostQueue > 0 && lostQueue > intake.lastQueueId()) {
            throw new Refusal(ErrorCode.RETRY, "a restore has not brought the queue yet");
        }
        Pipeline writing = new Pipeline();
        List<NewMessage> messages = messages(rows);
        if (!messages.isEmpty()) {
            append(writing, rows, messages, appends.lock(rows.getFirst().origin(), Caller.DEFAULT_TENANT, messages));
        }
        delete(writing, rows);
        acks.notifyOfCompleted(rows.stream().flatMap(row -> row.settled().stream()).toList(),
            rows.stream().map(IntakeRow::acked).filter(Objects::nonNull).mapToInt(Acked::messages).sum());
        // none of their timers was due before the first call
        rows.stream().filter(IntakeRow::tellsOfTimers).map(IntakeRow::at).min(Instant::compareTo)
            .ifPresent(first -> timers.notifyAfterCommit(Duration.between(intake.now(), first)));
        return true;
    }

    /** Appends those of this node's detours that no job has taken, in their order. Returns how many they were. */
    public int moveDetours(List<IntakeRow> rows) {
        Pipeline locking = new Pipeline();
        Supplier<PushState> state = appends.lock(locking, Origin.DETOUR, Caller.DEFAULT_TENANT, messages(rows), Appends.Locking.WAIT);
        Supplier<List<IntakeRow>> deleted = IntakeRepository.delete(locking, rows);
        intake.run(locking);
        List<IntakeRow> taken = deleted.get();
        if (!taken.isEmpty()) {
            intake.run(writing -> append(writing, taken, messages(taken), state.get()));
        }
        return taken.size();
    }

    private static List<NewMessage> messages(List<IntakeRow> rows) {
        return rows.stream().flatMap(row -> row.message().stream()).toList();
    }

    /** A queue that the lock has created again is not the one that the rows were meant for. */
    private void append(Pipeline writing, List<IntakeRow> rows, List<NewMessage> messages, PushState state) {
        Map<String, Long> locked = new HashMap<>();
        state.partitions().forEach((name, partition) -> locked.put(name.queue(), partition.queueId()));
        if (rows.stream().anyMatch(row -> locked.getOrDefault(row.queue(), row.queueId()) != row.queueId())) {
            throw queueIsGone();
        }
        appends.writeEach(writing, rows.getFirst().origin(), Caller.DEFAULT_TENANT, messages, state);
    }

    /** Makes a push that cannot be appended a dead letter. False as for {@link #move}. */
    public boolean giveUp(IntakeRow row, String error, Duration patience) {
        if (!intake.takeTurn(List.of(row), patience)) {
            return false;
        }
        List<PartitionName> target = List.of(new PartitionName(Objects.requireNonNull(row.queue()), row.destination().partition()));
        Pipeline creating = new Pipeline();
        partitions.createPartitions(creating, Caller.DEFAULT_TENANT, target);
        LockedPartition partition = partitions.lockExisting(creating, Caller.DEFAULT_TENANT, target).partitions().get(target.getFirst());
        if (partition == null || partition.queueId() != row.queueId()) {
            throw queueIsGone();
        }
        Pipeline writing = new Pipeline();
        DeadLetterWriteRepository.addOfIntake(writing, row.queueId(), row.id(), partition.id(), error);
        delete(writing, List.of(row));
        acks.countDeadLettersAfterCommit(1);
        return true;
    }

    private void delete(Pipeline writing, List<IntakeRow> rows) {
        Supplier<List<IntakeRow>> deleted = IntakeRepository.delete(writing, rows);
        intake.run(writing);
        if (deleted.get().size() < rows.size()) {
            throw queueIsGone();
        }
    }

    private static ConcurrentChangeException queueIsGone() {
        return new ConcurrentChangeException("a queue was purged or deleted while pushes to it were being appended");
    }
}
