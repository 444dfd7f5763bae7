package dev.lockstep.cursor;

import dev.lockstep.message.DeadMark;
import dev.lockstep.step.Ack;
import java.util.Comparator;

/** A consumer group on a partition. Cursors are locked in this order. */
public record CursorKey(long partitionId, String group) implements Comparable<CursorKey> {
    private static final Comparator<CursorKey> ORDER = Comparator.comparingLong(CursorKey::partitionId).thenComparing(CursorKey::group);

    /** The cursor that the ack moves. */
    public static CursorKey of(Ack ack) {
        return new CursorKey(ack.partitionId(), ack.consumerGroup());
    }

    @Override
    public int compareTo(CursorKey other) {
        return ORDER.compare(this, other);
    }

    /** A message of this partition, for this group. */
    public DeadMark.Key at(long offset) {
        return new DeadMark.Key(partitionId, offset, group);
    }
}
