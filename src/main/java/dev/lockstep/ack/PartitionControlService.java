package dev.lockstep.ack;

import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.CursorState;
import dev.lockstep.cursor.CursorState.Lease;
import dev.lockstep.cursor.CursorWriteRepository;
import dev.lockstep.cursor.OpenMessageWriteRepository;
import dev.lockstep.cursor.WaitingJobRepository;
import dev.lockstep.platform.contention.LockWait;
import dev.lockstep.platform.database.DatabaseException;
import dev.lockstep.platform.database.DatabaseFailure;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.database.Rows;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.step.Ack;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.LongStream;

/**
 * What an operator does to a group that is blocked on a partition. It locks the cursor as an ack does, so one of the two comes first, and the
 * other sees what it did. Every method refuses with {@code not_found} if the group has no position on the partition, and with {@code
 * conflict} if the group has gone on, or a handler holds the message in its transaction.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRED)
public class PartitionControlService {
    /** Acks hold a cursor for milliseconds, a handler in its transaction for as long as it works. */
    private static final Duration LOCK_WAIT = Duration.ofSeconds(1);

    @Inject
    private CursorRepository cursors;
    @Inject
    private NextMessageRepository nextMessages;
    @Inject
    private WaitingJobRepository waitingJobs;
    @Inject
    private AckNotifier notifier;

    private record Locked(AckState state, CursorChanges changes, CursorKey key) {
        CursorState cursor() {
            return changes.get(key);
        }
    }

    /**
     * Ends the lease of a group. Its messages are delivered again, and acks under the lease are refused.
     *
     * @param offset of a message that must be leased, and on a work queue is the only one released; null for any
     * @return how many messages were leased and not settled
     */
    public long release(Caller caller, long partitionId, String group, Long offset) {
        Locked locked = lock(caller, Ack.of("", partitionId, group, null));
        long ofSharedCursor = makeDue(locked, true, offset);
        if (ofSharedCursor > 0) {
            return ofSharedCursor;
        }
        Lease lease = locked.cursor().lease();
        if (offset != null && !(isLeased(locked) && offset > locked.cursor().committed() && offset <= lease.end())) {
            throw conflict("this message is not leased any more");
        }
        if (!isLeased(locked)) {
            throw conflict("the group has leased no message of the partition");
        }
        long released = LongStream.rangeClosed(Math.max(lease.start(), locked.cursor().committed() + 1), lease.end())
            .filter(one -> !lease.isGap(one)).count();
        locked.changes().put(locked.key(), locked.cursor().released(locked.cursor().committed(), locked.cursor().retriesUsed()));
        write(locked, List.of());
        return released;
    }

    /**
     * Lets the next attempt begin now.
     *
     * @param offset of the only message to retry; null for all
     * @return whether it was delayed
     */
    public boolean retry(Caller caller, long partitionId, String group, Long offset) {
        Locked locked = lock(caller, Ack.of("", partitionId, group, null));
        if (isLeased(locked)) {
            throw conflict("the next message is leased; release the lease first");
        }
        if (offset != null && !locked.cursor().isShared() && offset != locked.cursor().committed() + 1) {
            throw conflict("this is not the next message of the group any more");
        }
        boolean wasDelayed = endDelay(locked.key()) || makeDue(locked, false, offset) > 0;
        notifier.notifyAfterCommit(locked.key(), locked.state().partitions());
        return wasDelayed;
    }

    /**
     * Makes the group's next message a dead letter, also if it is leased. The rest of the lease is delivered again.
     *
     * @param transactionId of that message, so that no other one is skipped if the group has gone on
     * @param offset of that message, in case others have its transactionId; null for the first of them
     * @param reason what the dead letter records beside the error of the last attempt; null without one
     */
    public void skip(Caller caller, long partitionId, String group, String transactionId, Long offset, String reason) {
        Ack byId = new Ack(transactionId, partitionId, group, null, Ack.Status.DEAD_LETTER, null);
        Ack ack = offset == null ? byId : byId.offset(offset);
        Locked locked = lock(caller, ack);
        if (locked.cursor().isShared() && nextMessages.isDrained(locked.key())) {
            locked.changes().put(locked.key(), locked.cursor().positioned(locked.cursor().committed(), locked.cursor().metadata()));
            write(locked, List.of());
            locked = lock(caller, ack);
        }
        if (!locked.cursor().isShared()) {
            passOthers(locked, ack);
        } else if (waitingJobs.openFirst(locked.key(), beforeFirstOpen(locked.state(), ack))) {
            locked = lock(caller, ack);
        }
        AckDecision decision = AckDecision.skip(caller.tenant(), ack, reason == null ? "" : reason, locked.state(), locked.changes());
        if (!decision.results().get(0).outcome().isSuccess()) {
            throw locked.cursor().isShared() && !locked.state().found(ack).isEmpty() && !locked.state().isSettled(ack)
                ? conflict("this is not the next message of the group; to remove a job that has not been delivered, cancel it") : notNext();
        }
        write(locked, List.of(decision));
        if (locked.cursor().lease() == null && !locked.cursor().isShared()) {
            // no lease has ended, but a node may be waiting at this message, for example because it cannot decrypt it
            notifier.notifyAfterCommit(locked.key(), locked.state().partitions());
        }
    }

    private static List<Long> beforeFirstOpen(AckState state, Ack ack) {
        long open = state.open(ack).stream().mapToLong(AckState.Open::offset).min().orElse(Long.MAX_VALUE);
        return state.found(ack).stream().map(AckState.FoundMessage::offset).filter(offset -> offset < open).toList();
    }

    /** Moves an ordered cursor over what is not for its group, as a pop would, but no further than to the acked message. */
    private void passOthers(Locked locked, Ack ack) {
        CursorState cursor = locked.cursor();
        long last = locked.state().found(ack).stream().mapToLong(AckState.FoundMessage::offset).max().orElse(-1);
        long next = nextMessages.find(locked.state().partitions().get(ack.partitionId()), ack.consumerGroup(), cursor.committed() + 1, last)
            .orElseThrow(PartitionControlService::notNext);
        if (next > cursor.committed() + 1) {
            locked.changes().put(locked.key(), cursor.released(next - 1, 0));
        }
    }

    private Locked lock(Caller caller, Ack ack) {
        Pipeline load = new Pipeline();
        if (!LockWait.isShort()) {
            load.waitAtMost(LOCK_WAIT);
        }
        Supplier<AckState> loaded = cursors.lockAndLoad(load, List.of(ack));
        try {
            cursors.run(load);
        } catch (DatabaseException e) {
            boolean isFinal = !LockWait.isShort() || LockWait.waited().compareTo(LOCK_WAIT) >= 0;
            throw isFinal && DatabaseFailure.of(e) == DatabaseFailure.LOCKED
                ? conflict("a handler works on the next message in its transaction") : e;
        }
        AckState state = loaded.get();
        CursorKey key = CursorKey.of(ack);
        AckState.AckedPartition partition = state.partitions().get(ack.partitionId());
        if (partition == null || !partition.tenant().equals(caller.tenant())) {
            throw new Refusal(ErrorCode.NOT_FOUND, "Partition not found");
        }
        if (!state.cursors().containsKey(key)) {
            throw new Refusal(ErrorCode.NOT_FOUND, "The group has no position on this partition");
        }
        return new Locked(state, new CursorChanges(state.cursors()), key);
    }

    private boolean endDelay(CursorKey cursor) {
        return cursors.runAlone(write -> CursorWriteRepository.endDelay(write, cursor, null)).count() > 0;
    }

    /** Ends all leases of a shared cursor, or all delays, and returns how many messages had one. */
    private long makeDue(Locked locked, boolean leased, Long offset) {
        if (!locked.cursor().isShared()) {
            return 0;
        }
        Rows<Void> messages = cursors.runAlone(write -> OpenMessageWriteRepository.makeDue(write, locked.key(), leased, offset));
        notifier.notifyAfterCommit(locked.key(), locked.state().partitions());
        return messages.count();
    }

    private void write(Locked locked, List<AckDecision> decisions) {
        cursors.run(write -> cursors.write(write, List.of(locked.changes()), decisions));
        notifier.notifyAfterCommit(decisions, List.of(locked.changes()), locked.state().partitions());
    }

    private static boolean isLeased(Locked locked) {
        Lease lease = locked.cursor().lease();
        return lease != null && lease.isLive(locked.state().now());
    }

    private static Refusal notNext() {
        return conflict("this is not the next message of the group any more");
    }

    private static Refusal conflict(String why) {
        return new Refusal(ErrorCode.CONFLICT, why);
    }
}
