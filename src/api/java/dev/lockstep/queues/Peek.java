package dev.lockstep.queues;

import dev.lockstep.step.Push;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * A request for one page of a queue's messages, for browsing without consuming.
 *
 * @param partition {@code Default} for that partition alone. Any other text for the named partitions from this name on
 * @param after the last offset that was seen of that partition, or -1
 * @param deliverable whether to list only what could be delivered now, without payloads. If false, all messages that are neither settled
 *     nor leased are listed
 */
@NullMarked
public record Peek(String queue, String partition, long after, boolean deliverable) {
    /**
     * A message that waits.
     *
     * @param payload JSON text; null if only deliverable messages were asked for
     */
    public record Found(Head head, int priority, boolean expired, @Nullable String payload) {
    }

    /** The first page of the partition {@code Default}. */
    public static Peek ofDefault(String queue, boolean deliverable) {
        return new Peek(queue, Push.DEFAULT_PARTITION, -1, deliverable);
    }

    /** The first page of the named partitions. */
    public static Peek ofNamed(String queue, boolean deliverable) {
        return new Peek(queue, "", -1, deliverable);
    }

    public boolean isOfDefault() {
        return partition.equals(Push.DEFAULT_PARTITION);
    }

    /** Returns the request for the page after the given one, which must not be empty. */
    public Peek behind(List<Found> page) {
        Head last = page.getLast().head();
        return new Peek(queue, last.partition(), last.offset(), deliverable);
    }
}
