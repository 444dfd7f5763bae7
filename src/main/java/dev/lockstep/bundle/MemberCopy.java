package dev.lockstep.bundle;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A message that was replayed, or a copy that a replay has made of one. */
@NullMarked
@Entity
@SuppressWarnings("UnusedVariable") // SQL reads the columns
@Table(name = "member_copy", schema = "lockstep")
@IdClass(MemberCopy.Key.class)
public class MemberCopy {
    @Id
    private long partitionId;
    @Id
    private long messageOffset;
    /** The id of the first message. */
    private UUID jobId;
    /** Higher for a later copy. */
    private long generation;
    private long queueId;
    private @Nullable String onlyGroup;

    protected MemberCopy() {
    }

    /** The place of the message. */
    public record Key(long partitionId, long messageOffset) {
    }
}
