package dev.lockstep.ack;

import dev.lockstep.cursor.Cursor;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.time.Instant;

/**
 * The last failure of a group on a partition. It is out of date once the group's position is behind the offset. Acks write the rows by SQL.
 */
@Entity
@Table(name = "failed_attempt", schema = "lockstep")
@IdClass(Cursor.KeyId.class)
public class FailedAttempt {
    @Id
    private long partitionId;
    @Id
    private String consumerGroup;
    @Column(name = "message_offset")
    private long offset;
    /** How often the message has failed. */
    private long attempt;
    /** Null if the consumer gave none. */
    private String error;
    /** The first frames of a handler's exception; null for other consumers. */
    private String detail;
    private Instant failedAt;
    /** Up to 100 failed messages behind this one, and their errors, newest first. Null if there are none. */
    private long[] laterOffsets;
    private String[] laterErrors;

    protected FailedAttempt() {
    }
}
