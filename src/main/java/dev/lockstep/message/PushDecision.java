package dev.lockstep.message;

import dev.lockstep.message.PushState.LockedPartition;
import dev.lockstep.message.PushState.Original;
import dev.lockstep.message.PushState.StoredKey;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;

/**
 * Decides which messages of a push are stored, and gives them offsets, instants and ids (contract sections A.5, B.1).
 *
 * <p>The messages of a partition keep their order and get contiguous offsets. A repeated transactionId inside a call is a repeat of the
 * first message, whatever the deduplication window is. Between calls the window counts from the instants of their pushes. The messages
 * that a call appends to a partition have one created_at, later than that of the call before.
 */
public final class PushDecision {
    /** The outcome of a message. */
    public enum Status {
        QUEUED,
        /** Its transactionId was stored before the call. */
        DUPLICATE,
        /** Its transactionId is that of an earlier message of the call. */
        REPEAT,
        /** It will be stored after push maintenance. */
        BUFFERED,
        /** It will be stored, or found to be a duplicate, just after the commit. */
        DETOURED
    }

    /** @param original the stored message with this transactionId: the message itself if it is queued, null if it is stored later */
    public record Result(NewMessage message, Status status, Original original) {
        /** The transactionId that the push named, or that the message got. */
        public String transactionId() {
            return message.transactionId() == null ? original.messageId().toString() : message.transactionId();
        }
    }

    /** @param createdAt microseconds since 1970 */
    public record Append(LockedPartition partition, long offset, long createdAt, UUID messageId, NewMessage message) {
        String transactionId() {
            return message.transactionId() == null ? messageId.toString() : message.transactionId();
        }
    }

    /** A message that is appended when it is due. It has its id. */
    public record Delayed(LockedPartition partition, NewMessage message) {
    }

    /** The end of a partition, which moves with each message that is appended. */
    static final class Tail {
        private final LockedPartition partition;
        private long nextOffset;
        private long createdAt;
        private Append last;
        private int lastCall;

        Tail(LockedPartition partition) {
            this.partition = partition;
            this.nextOffset = partition.nextOffset();
        }

        /**
         * Appends a message. One that has an id already may sort before the message in front of it. It then gets the next millisecond,
         * because clients compare ids only inside a millisecond.
         */
        private Append append(NewMessage message, int call, int place, long random) {
            if (last == null) {
                createdAt = partition.nextCreatedAt();
            } else if (call != lastCall) {
                createdAt++;
            }
            UUID id = idOf(message, place, random);
            if ((hasGivenId(message) || last != null && hasGivenId(last.message())) && !sortsAfterLast(id)) {
                createdAt = (createdAt / 1000 + 1) * 1000;
                id = idOf(message, place, random);
            }
            lastCall = call;
            last = new Append(partition, nextOffset++, createdAt, id, message);
            return last;
        }

        private UUID idOf(NewMessage message, int place, long random) {
            return hasGivenId(message) ? message.messageId() : MessageIds.of(createdAt, place, random);
        }

        private static boolean hasGivenId(NewMessage message) {
            return message.messageId() != null;
        }

        private boolean sortsAfterLast(UUID id) {
            return last != null && last.messageId().toString().compareTo(id.toString()) < 0;
        }

        long partitionId() {
            return partition.id();
        }

        long nextOffset() {
            return nextOffset;
        }

        /** The last created_at; the end of its millisecond if the next message must not share it. */
        long lastCreatedAt() {
            return hasGivenId(last.message()) ? createdAt / 1000 * 1000 + 999 : createdAt;
        }
    }

    private final List<Result> results = new ArrayList<>();
    private final List<Append> appends = new ArrayList<>();
    private final List<Delayed> delayed = new ArrayList<>();
    private final Map<Long, Tail> tails = new LinkedHashMap<>();
    private final Map<StoredKey, Original> seenInCall = new HashMap<>();
    private final Map<StoredKey, Result> lastQueued = new HashMap<>();
    private final long random;
    private final boolean isAppended;

    private PushDecision(PushState state) {
        isAppended = state.appendedWith() != null;
        random = isAppended ? state.appendedWith() : MessageIds.random();
    }

    public static PushDecision of(List<NewMessage> messages, PushState state) {
        return ofCalls(List.of(messages), state, true);
    }

    /** Decides several calls that are stored in one transaction, one after the other. */
    public static PushDecision ofCalls(List<List<NewMessage>> calls, PushState state, boolean deduplicates) {
        PushDecision decision = new PushDecision(state);
        for (int call = 0; call < calls.size(); call++) {
            decision.seenInCall.clear();
            for (NewMessage message : calls.get(call)) {
                decision.decide(message, call, state, deduplicates);
            }
        }
        return decision;
    }

    private void decide(NewMessage message, int call, PushState state, boolean deduplicates) {
        if (state.isDetoured(message)) {
            results.add(new Result(message, Status.DETOURED, null));
            return;
        }
        LockedPartition partition = state.partitions().get(message.target());
        if (message.transactionId() == null || !deduplicates) {
            results.add(new Result(message, Status.QUEUED, append(message, partition, call)));
            return;
        }
        StoredKey key = new StoredKey(partition.id(), message.transactionId());
        Original first = seenInCall.get(key);
        Original stored = state.stored().get(new StoredKey(partition.id(), message.transactionId(), message.attributes().pushedAt()));
        Result earlier = lastQueued.get(key);
        if (stored == null && earlier != null && isInWindow(message, earlier.message(), partition)) {
            stored = earlier.original();
        }
        Status status = first != null ? Status.REPEAT : stored != null ? Status.DUPLICATE : Status.QUEUED;
        Original original = first != null ? first : stored != null ? stored : append(message, partition, call);
        Result result = new Result(message, status, original);
        seenInCall.put(key, original);
        results.add(result);
        if (status == Status.QUEUED) {
            lastQueued.put(key, result);
        }
    }

    /** What {@link DuplicateRepository} would say if the earlier message were stored already. */
    private static boolean isInWindow(NewMessage message, NewMessage earlier, LockedPartition partition) {
        Instant now = Instant.EPOCH.plus(partition.nextCreatedAt(), ChronoUnit.MICROS);
        Duration between = Duration.between(Objects.requireNonNullElse(earlier.attributes().dueAt(), now),
            Objects.requireNonNullElse(message.attributes().pushedAt(), now));
        return partition.dedupSeconds() > 0 && between.getSeconds() < partition.dedupSeconds();
    }

    private Original append(NewMessage message, LockedPartition partition, int call) {
        if (message.isDelayed()) {
            NewMessage identified = message.identified();
            delayed.add(new Delayed(partition, identified));
            return new Original(identified.messageId(), -1);
        }
        Append append = tails.computeIfAbsent(partition.id(), id -> new Tail(partition)).append(message, call, appends.size(), random);
        appends.add(append);
        return new Original(append.messageId(), append.offset());
    }

    /** One for each message, in order. */
    public List<Result> results() {
        return results;
    }

    /** The first message whose transactionId was stored before the call. */
    public Optional<Result> firstDuplicate() {
        return results.stream().filter(result -> result.status() == Status.DUPLICATE).findFirst();
    }

    public List<Delayed> delayed() {
        return delayed;
    }

    /** Whether the messages are in their partitions already. */
    boolean isAppended() {
        return isAppended;
    }

    public List<Append> appends() {
        return appends;
    }

    /** The partitions that get messages. */
    Collection<Tail> tails() {
        return tails.values();
    }

    /** Partitions that retention must check from now on, because this is their first message. */
    List<Long> expiring() {
        return tails.values().stream().filter(tail -> tail.partition.expires()).map(Tail::partitionId).toList();
    }
}
