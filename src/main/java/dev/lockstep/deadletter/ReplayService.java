package dev.lockstep.deadletter;

import com.fasterxml.jackson.annotation.JsonProperty;
import dev.lockstep.ack.DeadLetterWriteRepository;
import dev.lockstep.append.Appends;
import dev.lockstep.append.Origin;
import dev.lockstep.bundle.MemberCopyRepository;
import dev.lockstep.bundle.MemberCopyRepository.Copy;
import dev.lockstep.cursor.PassRepository;
import dev.lockstep.deadletter.DeadLetterRepository.Stored;
import dev.lockstep.message.NewMessage;
import dev.lockstep.message.NewMessage.Encryption;
import dev.lockstep.message.PushDecision;
import dev.lockstep.message.PushDecision.Status;
import dev.lockstep.message.PushState;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.configuration.Setting;
import dev.lockstep.platform.configuration.Settings;
import dev.lockstep.platform.database.Pipeline;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.LimitRefusal;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.step.Push;
import jakarta.ejb.Stateless;
import jakarta.ejb.TransactionAttribute;
import jakarta.ejb.TransactionAttributeType;
import jakarta.inject.Inject;
import java.util.List;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Replays dead letters (contract section F.1): pushes the message again, and deletes the dead letter, in one transaction.
 *
 * <p>The message is a new one, whose transactionId names the dead letter. With {@code onlyFailedGroup} it keeps its transactionId, by which
 * workers know what they have done already. If it is for one group, the cursors of the other groups pass it.
 */
@Stateless
@TransactionAttribute(TransactionAttributeType.REQUIRED)
public class ReplayService {
    private static final String TRANSACTION_ID_PREFIX = "dlq:";
    @Inject
    private Appends appends;
    @Inject
    private DeadLetterWriteRepository deletions;

    @Inject
    private DeadLetterRepository deadLetters;
    @Inject
    private PassRepository cursors;
    @Inject
    private MemberCopyRepository copies;
    @Inject
    private Settings settings;

    /**
     * Where the message goes; a null queue or partition is the one that it came from.
     *
     * @param payload JSON text that the message has instead of its own, or null
     */
    public record Target(String queue, String partition, Audience audience, String payload) {
        static Target origin(Audience audience) {
            return new Target(null, null, audience, null);
        }

        /** A timer's message, which no group has had yet, is for all. So is one that goes to another partition. */
        boolean isForGroupOf(Stored deadLetter) {
            return audience != Audience.ALL_GROUPS && !DeadLetterWriteRepository.NO_GROUPS.contains(deadLetter.group())
                && (queue == null || queue.equals(deadLetter.queue())) && (partition == null || partition.equals(deadLetter.partition()));
        }
    }

    /**
     * What a replay did.
     *
     * @param result {@code moved}, or {@code duplicate} when the partition has the message already; then the dead letter stays
     * @param consumerGroup the group of the dead letter
     */
    public record Replay(boolean success, String result, String queue, String partition, String consumerGroup, UUID dlqId,
                         String originalTransactionId, Pushed replayedAs, boolean dlqRowRemoved) {
        static Replay of(Stored deadLetter, PushDecision.Result pushed) {
            boolean moved = pushed.status() == Status.QUEUED;
            NewMessage message = pushed.message();
            return new Replay(true, moved ? "moved" : "duplicate", message.queue(), message.partition(), deadLetter.group(),
                deadLetter.id(), deadLetter.transactionId(), new Pushed(0, pushed.original().messageId(), message.transactionId(),
                message.queue(), moved ? "queued" : "duplicate", pushed.original().offset()), moved);
        }
    }

    /** The new message as a push returns it; for a duplicate, the message that is there. */
    public record Pushed(int index, @JsonProperty("message_id") UUID messageId, @JsonProperty("transaction_id") String transactionId,
                         String queueName, String status, long offset) {
    }

    /** @throws Refusal not_found when there is no such dead letter; a {@link LimitRefusal} when its message cannot be stored */
    public Replay replay(Caller caller, UUID id, Target target) {
        return replayAll(caller, List.of(id), target).get(0);
    }

    /** Replays the newest dead letter of a message. Throws as {@link #replay(Caller, UUID, Target)}. */
    public Replay replay(Caller caller, long partitionId, String transactionId, Target target) {
        return replay(caller, deadLetters.newest(partitionId, transactionId).orElseThrow(ReplayService::gone), target);
    }

    /**
     * Replays those of the dead letters that exist, in their order. For the failed group alone, they must be of one group.
     *
     * @throws Refusal if one of them cannot be replayed, or not together with the others
     */
    public List<Replay> replayAll(Caller caller, List<UUID> ids, Target target) {
        List<Stored> found = deadLetters.find(caller.tenant(), ids);
        Stored first = found.stream().findFirst().orElseThrow(ReplayService::gone);
        String onlyGroup = target.isForGroupOf(first) ? first.group() : null;
        if (onlyGroup != null && !deadLetters.areRead(ids)) {
            throw new Refusal(ErrorCode.CONFLICT, "the group " + onlyGroup + " does not exist any more: replay the message for all groups,"
                + " with onlyFailedGroup false");
        }
        List<NewMessage> again = found.stream().map(deadLetter -> message(deadLetter, target)).toList();
        again.forEach(this::requireStorable);
        Origin origin = keepsTransactionId(first, target) ? Origin.REPLAY_FOR_GROUP : Origin.REPLAY;
        PushState locked = appends.lock(origin, caller.tenant(), again);
        Pipeline writing = new Pipeline();
        List<PushDecision.Result> pushed = appends.write(writing, origin, caller.tenant(), List.of(again), locked);
        List<Replay> replays = IntStream.range(0, found.size()).mapToObj(i -> Replay.of(found.get(i), pushed.get(i))).toList();
        copies.add(IntStream.range(0, found.size()).filter(i -> replays.get(i).dlqRowRemoved())
            .mapToObj(i -> copy(found.get(i), pushed.get(i), locked)).toList(), onlyGroup);
        // a concurrent replay may have been faster: then this one rolls back, or found the other's message and must not call it a duplicate
        if (!deletions.delete(replays.stream().filter(Replay::dlqRowRemoved).map(Replay::dlqId).toList())
                || replays.stream().anyMatch(replay -> !replay.dlqRowRemoved() && !deadLetters.exists(replay.dlqId()))) {
            throw gone();
        }
        if (onlyGroup != null) {
            cursors.passOfGroup(writing, pushed.stream().filter(one -> one.status() == Status.QUEUED).collect(Collectors.groupingBy(
                one -> locked.partitions().get(one.message().target()).id(),
                Collectors.summarizingLong(one -> one.original().offset()))), onlyGroup);
        }
        deadLetters.run(writing);
        return replays;
    }

    private static Copy copy(Stored deadLetter, PushDecision.Result pushed, PushState locked) {
        PushState.LockedPartition partition = locked.partitions().get(pushed.message().target());
        return new Copy(deadLetter.id(), partition.queueId(), partition.id(), pushed.original().offset());
    }

    private static boolean keepsTransactionId(Stored deadLetter, Target target) {
        return target.audience() == Audience.FAILED_GROUP_WITH_OWN_ID && target.isForGroupOf(deadLetter);
    }

    static NewMessage message(Stored deadLetter, Target target) {
        boolean keepsTransactionId = keepsTransactionId(deadLetter, target);
        if (deadLetter.whyUnreadable() != null && target.payload() == null) {
            throw new Refusal(ErrorCode.CONFLICT, "the payload cannot be decrypted, so only a replay with a new payload is possible. "
                + deadLetter.whyUnreadable());
        }
        String origin = deadLetter.partition() == null ? Push.DEFAULT_PARTITION : deadLetter.partition();
        return new NewMessage(null, target.queue() == null ? deadLetter.queue() : target.queue(),
            target.partition() == null ? origin : target.partition(),
            keepsTransactionId ? deadLetter.transactionId() : TRANSACTION_ID_PREFIX + deadLetter.id(),
            deadLetter.attributes(keepsTransactionId, target.isForGroupOf(deadLetter)),
            target.payload() == null ? deadLetter.payload() : target.payload(), deadLetter.isEncrypted() ? Encryption.ALWAYS : Encryption.AS_QUEUE);
    }

    private void requireStorable(NewMessage message) {
        Names.requireFit(message.queue(), message.partition());
        if (!NewMessage.partitionsOver(settings.number(Setting.ENTRY_MAX_BYTES), List.of(message)).isEmpty()) {
            throw new LimitRefusal(ErrorCode.TOO_LARGE, "the message is more than one call may store");
        }
    }

    private static Refusal gone() {
        return new Refusal(ErrorCode.NOT_FOUND, "Message not found");
    }
}
