package dev.lockstep.ack;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.UUID;

/** A copy of a message that a consumer group gave up, so that retention does not remove it. Acks insert the rows by SQL, many at once. */
@Entity
@Table(name = "dead_letter", schema = "lockstep")
public class DeadLetter {
    @Id
    private UUID id;
    private long queueId;
    private long partitionId;
    /** -1 for a timer that could not fire. */
    @Column(name = "message_offset")
    private long offset;
    private String consumerGroup;
    private UUID messageId;
    private String transactionId;
    private UUID traceId;
    private String producerSub;
    private String headers;
    private Short priority;
    private String replayOf;
    /** JSON text: the payload, or the envelope that it is encrypted in. */
    private String payload;
    private boolean encrypted;
    /** The name that an encrypted payload is bound to; may be null for a plain one. */
    private String partitionName;
    private Instant messageCreatedAt;
    private String error;
    /** The error without what differs between messages that fail alike. The database derives it. */
    @Column(insertable = false, updatable = false)
    private String reason;
    /** The first frames of a handler's exception; null for other consumers. */
    private String detail;
    /** Why an operator skipped the message, empty if nobody said; null if the group gave it up. */
    private String skipReason;
    private long retryCount;
    private Instant failedAt;

    protected DeadLetter() {
    }
}
