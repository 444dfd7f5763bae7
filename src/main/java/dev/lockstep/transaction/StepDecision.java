package dev.lockstep.transaction;

import dev.lockstep.ack.AckDecision;
import dev.lockstep.ack.AckOutcomes;
import dev.lockstep.ack.AckOutcomes.Outcome;
import dev.lockstep.ack.CursorChanges;
import dev.lockstep.cursor.CursorKey;
import dev.lockstep.cursor.CursorState;
import dev.lockstep.kv.KvDecision;
import dev.lockstep.kv.KvKey;
import dev.lockstep.message.NewMessage;
import dev.lockstep.message.PartitionName;
import dev.lockstep.message.PushDecision;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.wake.PartitionsReady;
import dev.lockstep.step.KeyOperation;
import dev.lockstep.step.Position;
import dev.lockstep.step.StepRefusedException;
import dev.lockstep.step.StepResult;
import dev.lockstep.step.StepResult.Acked;
import dev.lockstep.step.StepResult.Pushed;
import dev.lockstep.step.StepResult.TimerSet;
import dev.lockstep.timer.TimerParser;
import dev.lockstep.transaction.StepRepository.State;
import dev.lockstep.transaction.StepRepository.Target;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What a step changes, decided on the state that was loaded for it. Offsets of messages are assigned later, when it is known which steps of a
 * batch are applied.
 *
 * @param cursors the changes by acks and positions
 * @param acks null if the step has none
 * @param keys null if the step has none
 */
record StepDecision(StepCall call, CursorChanges cursors, AckDecision acks, KvDecision keys) {
    private static final String ROLLED_BACK = "; the transaction rolled back";

    /**
     * Checks acks, pushes, positions and keys, in the order of the contract.
     *
     * @param maxBytes the most that a step may store in one partition
     * @throws StepRefusedException for the first part that cannot be applied
     */
    static StepDecision of(StepCall call, State state, long maxBytes) {
        TimerParser.encryptedTwice(call.step().timers(), state.timers() == null ? Set.of() : state.timers().encryptingQueues()).ifPresent(index -> {
            throw new StepRefusedException(ErrorCode.BAD_REQUEST.wireName(),
                "QTIMER op " + index + ": encrypted must not be claimed on a queue that encrypts at rest");
        });
        CursorChanges cursors = cursors(call, state);
        AckDecision acks = null;
        if (!call.acks().isEmpty()) {
            acks = AckDecision.of(call.tenant(), call.acks(), state.cursors(), cursors)
                .withDetail(call.handler() == null ? null : call.handler().detail());
            requireAccepted(acks);
        }
        if (!call.messages().isEmpty()) {
            requireSize(maxBytes, call.messages());
            if (call.handler() == null) {
                requireNoDuplicate(PushDecision.of(call.messages(), state.pushes()));
            }
        }
        move(call.step().positions(), state.targets(), cursors);
        return new StepDecision(call, cursors, acks, call.step().keys().isEmpty() ? null : decideKeys(call, state));
    }

    private static CursorChanges cursors(StepCall call, State state) {
        if (!call.step().positions().isEmpty()) {
            return new CursorChanges(state.cursors().cursors());
        }
        return call.acks().isEmpty() ? new CursorChanges(Map.of()) : state.cursors().changesOf(call.acks());
    }

    /** @throws StepRefusedException rejected_ack */
    static void requireAccepted(AckDecision decision) {
        decision.results().stream().filter(StepDecision::isRejected).findFirst().ifPresent(rejected -> {
            throw new StepRefusedException(ErrorCode.REJECTED_ACK.wireName(), "QTXN " + why(rejected, decision) + ROLLED_BACK);
        });
    }

    /** The ack routes accept a repeated ack under a released lease. A step does not. */
    private static boolean isRejected(AckOutcomes.Result result) {
        return !result.outcome().isSuccess() || result.outcome() == Outcome.REPEATED;
    }

    private static String why(AckOutcomes.Result first, AckDecision decision) {
        long partitionId = first.ack().partitionId();
        if (first.outcome() == Outcome.UNKNOWN_PARTITION || first.outcome() == Outcome.FOREIGN_PARTITION) {
            return "an acked message's partition does not exist";
        }
        long rejected = decision.results().stream().filter(result -> isRejected(result) && result.ack().partitionId() == partitionId).count();
        return rejected + " acked message(s) on partition " + partitionId
            + " are not leased by this worker or were already acked";
    }

    /** @throws StepRefusedException too_large */
    static void requireSize(long maxBytes, List<NewMessage> messages) {
        Set<PartitionName> tooLarge = NewMessage.partitionsOver(maxBytes, messages);
        if (!tooLarge.isEmpty()) {
            PartitionName first = tooLarge.iterator().next();
            throw new StepRefusedException(ErrorCode.TOO_LARGE.wireName(), "QPUSH the pushes to " + first.queue() + "/" + first.partition()
                + " have more than " + maxBytes + " bytes" + ROLLED_BACK);
        }
    }

    /** @throws StepRefusedException duplicate */
    static void requireNoDuplicate(PushDecision decision) {
        decision.firstDuplicate().ifPresent(duplicate -> {
            NewMessage message = duplicate.message();
            throw new StepRefusedException(ErrorCode.DUPLICATE.wireName(), "QDUP a pushed message to " + message.queue() + "/" + message.partition()
                + " is a duplicate (original " + (duplicate.original().isDelayed() ? "delayed" : "offset " + duplicate.original().offset())
                + ")" + ROLLED_BACK);
        });
    }

    /**
     * Applies positions to the cursors as the acks left them (contract section A.8).
     *
     * @throws StepRefusedException queue_not_found if a queue did not exist before the step
     */
    static void move(List<Position> positions, List<Target> targets, CursorChanges cursors) {
        for (int i = 0; i < positions.size(); i++) {
            if (targets.get(i).queueId() == null) {
                throw new StepRefusedException(ErrorCode.QUEUE_NOT_FOUND.wireName(),
                    "QPOS queue " + positions.get(i).queue() + " does not exist" + ROLLED_BACK);
            }
        }
        for (int i = 0; i < positions.size(); i++) {
            if (targets.get(i).partitionId() != null) {
                move(positions.get(i), new CursorKey(targets.get(i).partitionId(), positions.get(i).consumerGroup()), cursors);
            }
        }
    }

    private static void move(Position position, CursorKey key, CursorChanges cursors) {
        CursorState cursor = cursors.get(key);
        if (position.isForgotten()) {
            cursors.remove(key);
        } else if (cursor == null) {
            cursors.put(key, CursorState.at(position.offset() - 1, position.metadata()));
        } else {
            cursors.put(key, cursor.positioned(position.offset() - 1, position.metadata()));
        }
    }

    private static KvDecision decideKeys(StepCall call, State state) {
        KvDecision decision = KvDecision.of(call.step().keys(), state.keys());
        decision.failedPrecondition().ifPresent(failed -> {
            throw new StepRefusedException(ErrorCode.KV_PRECONDITION.wireName(), "QKV a required KV precondition failed" + ROLLED_BACK, failed);
        });
        return decision;
    }

    /** The partitions that groups may read again because of a new position. */
    List<PartitionsReady> positioned(List<Target> targets) {
        List<PartitionsReady> partitions = new ArrayList<>();
        for (int i = 0; i < targets.size(); i++) {
            Position position = call.step().positions().get(i);
            Target target = targets.get(i);
            if (target.partitionId() != null) {
                partitions.add(new PartitionsReady(call.tenant(), position.queue(), target.queueId(), position.consumerGroup(),
                    List.of(target.partitionId())));
            }
        }
        return partitions.stream().distinct().toList();
    }

    /**
     * The result of the step.
     *
     * @param pushes the results of all messages of the batch; those of this step are next
     * @param versions the versions of all stored keys
     * @param timers the results of all timers of the batch; those of this step are next
     */
    StepResult result(Iterator<PushDecision.Result> pushes, Map<KvKey, Long> versions, Iterator<TimerSet> timers) {
        return new StepResult(
            acks == null ? List.of() : acks.results().stream().map(ack -> new Acked(ack.ack().transactionId(), ack.deadLettered())).toList(),
            Stream.generate(pushes::next).limit(call.messages().size()).filter(push -> push.status() != PushDecision.Status.DETOURED)
                .map(StepDecision::pushed).toList(),
            keys == null ? List.of() : keys.results(versions),
            Stream.generate(timers::next).limit(call.step().timers().size()).toList());
    }

    /** The applied step for the history. @param transactionIds those of all messages of the batch; those of this step are next */
    List<RecordedPart> recorded(Iterator<String> transactionIds) {
        List<String> own = Stream.generate(transactionIds::next).limit(call.messages().size()).toList();
        if (call.handler() != null && call.held().isEmpty() && call.acks().isEmpty()) {
            // recorded when the handler's message is settled
            return List.of();
        }
        List<KeyOperation.Write> written = new ArrayList<>(call.handler() == null ? List.of() : call.handler().earlier());
        written.addAll(keys == null ? List.of() : keys.applied());
        return RecordedPart.of(call, own, written);
    }

    private static Pushed pushed(PushDecision.Result push) {
        return new Pushed(push.message().queue(), push.transactionId(), push.original().messageId(),
            push.status() == PushDecision.Status.REPEAT);
    }
}
