package dev.lockstep.cursor;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A message of a work queue that a group was handed and has not settled, mapped for queries. Pops and acks write the rows by SQL. */
@NullMarked
@Entity
@Table(name = "open_message", schema = "lockstep")
@IdClass(OpenMessage.Key.class)
public class OpenMessage {
    @Id
    long partitionId;
    @Id
    String consumerGroup;
    @Id
    long messageOffset;
    short priority;
    @Nullable UUID leaseId;
    Instant dueAt;
    int attempts;
    long failures;
    boolean alone;
    @Nullable Integer expiries;
    @Nullable String error;
    @Nullable String detail;
    @Nullable Instant failedAt;
    @Nullable Boolean afterDelay;

    /** The primary key. */
    public record Key(long partitionId, String consumerGroup, long messageOffset) {
    }

    protected OpenMessage() {
    }
}
