package dev.lockstep.message;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import org.jspecify.annotations.NullMarked;

/** Records that a group has given a stored message up, whatever becomes of its dead letter. Only the calls for jobs read it. */
@NullMarked
@Entity
@SuppressWarnings("UnusedVariable") // SQL reads the columns
@Table(name = "dead_mark", schema = "lockstep")
@IdClass(DeadMark.Key.class)
public class DeadMark {
    @Id
    private long partitionId;
    @Id
    private long messageOffset;
    @Id
    private String consumerGroup;

    protected DeadMark() {
    }

    /** A message and a group. */
    public record Key(long partitionId, long messageOffset, String consumerGroup) {
    }
}
