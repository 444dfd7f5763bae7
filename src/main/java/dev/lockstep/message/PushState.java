package dev.lockstep.message;

import dev.lockstep.platform.input.Warnings;
import dev.lockstep.queue.BacklogBound;
import dev.lockstep.step.Push;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;

/**
 * What a push is decided on, loaded under the locks of its partitions.
 *
 * @param appendedWith the random part of its id, if the push's only message has been appended to this state already; else null
 * @param detoured messages that are stored outside their partitions, which are not locked for them
 */
public record PushState(Map<PartitionName, LockedPartition> partitions, Map<StoredKey, Original> stored, Long appendedWith,
                        Set<NewMessage> detoured) {
    /** During push maintenance nothing is locked, and every message is buffered. */
    public static final PushState MAINTENANCE = new PushState(Map.of(), Map.of());

    public PushState(Map<PartitionName, LockedPartition> partitions, Map<StoredKey, Original> stored) {
        this(partitions, stored, null, Set.of());
    }

    public PushState withDetoured(List<NewMessage> messages) {
        return new PushState(partitions, stored, appendedWith, Set.copyOf(messages));
    }

    boolean isDetoured(NewMessage message) {
        return !detoured.isEmpty() && detoured.contains(message);
    }
    /**
     * A partition that this transaction has locked, so that no other transaction appends to it.
     *
     * @param nextCreatedAt the database's clock, but later than the last message; microseconds since 1970
     * @param encrypts whether its queue encrypts payloads
     * @param expires whether its queue removes messages by age and the partition has none, so that retention does not check it yet
     * @param isBuffered whether messages are buffered for it, which a push must not overtake
     * @param limitField the field of the payload that the limits of its queue go by, a JSON Pointer; null if they go by none
     * @param maxBacklog of its queue; 0 for none
     * @param isOrdered false if its queue is a work queue
     * @param dedupSeconds the dedup window of its queue
     */
    public record LockedPartition(long id, long queueId, long nextOffset, long nextCreatedAt, boolean encrypts, boolean expires,
                                  boolean isBuffered, String limitField, long maxBacklog, boolean isOrdered, long dedupSeconds) {
    }

    /**
     * A transactionId that is stored in a partition, inside the queue's deduplication window.
     *
     * @param pushedAt the instant for which that holds; null for now
     */
    public record StoredKey(long partitionId, String transactionId, Instant pushedAt) {
        public StoredKey(long partitionId, String transactionId) {
            this(partitionId, transactionId, null);
        }
    }

    /** The message that a duplicate repeats. */
    public record Original(UUID messageId, long offset) {
        /** Whether it has no offset yet. */
        public boolean isDelayed() {
            return offset < 0;
        }
    }

    /** Whether the partitions of all these messages are locked. */
    public boolean holds(List<NewMessage> messages) {
        return isMaintenance() || messages.stream().allMatch(message -> partitions.containsKey(message.target()));
    }

    /** What the sender of these messages is told: that a priority has no effect where it pushes. */
    public List<String> warnings(List<NewMessage> messages) {
        return warnings(messages, message -> !isDetoured(message) && partitions.get(message.target()).isOrdered());
    }

    /** The same where no partition is loaded that could tell whether the queue of a message is ordered. */
    public static List<String> warnings(List<NewMessage> messages, Predicate<NewMessage> isOrdered) {
        return messages.stream().filter(message -> message.attributes().priority() != null)
            .flatMap(message -> warningOfPriority(message, isOrdered.test(message)).stream()).distinct().toList();
    }

    private static Optional<String> warningOfPriority(NewMessage message, boolean isOrdered) {
        String queue = Warnings.shown(message.queue());
        if (isOrdered) {
            return Optional.of("priority has no effect on the queue " + queue + ", which is ordered; ordered=false makes a work queue");
        }
        return message.partition().equals(Push.DEFAULT_PARTITION) ? Optional.empty()
            : Optional.of("priority has no effect in named partitions of the queue " + queue + ", which keep their order");
    }

    public boolean isMaintenance() {
        return this == MAINTENANCE;
    }

    public boolean buffersAny() {
        return isMaintenance() || partitions.values().stream().anyMatch(LockedPartition::isBuffered);
    }

    /** Whether a push of this message has to wait in the buffer. */
    public boolean buffers(NewMessage message) {
        return isMaintenance() || partitions.get(message.target()).isBuffered();
    }

    /** Those of the messages' queues that have a {@code maxBacklog}. */
    public List<BacklogBound> bounds(List<NewMessage> messages) {
        List<BacklogBound> bounds = new ArrayList<>();
        partitions.forEach((name, partition) -> {
            if (partition.maxBacklog() > 0 && messages.stream().anyMatch(message -> message.target().equals(name))) {
                bounds.add(new BacklogBound(partition.queueId(), name.queue(), partition.maxBacklog()));
            }
        });
        return bounds;
    }
}
