package dev.lockstep.message;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.UUID;

/** A stored message, mapped for queries. SQL inserts the rows, many at once ({@link MessageRepository}); nothing updates them. */
@Entity
@Table(name = "message", schema = "lockstep")
@IdClass(Message.Address.class)
public class Message {
    @Id
    private long partitionId;
    @Id
    @Column(name = "message_offset")
    private long offset;
    private UUID messageId;
    private String transactionId;
    private UUID traceId;
    private String producerSub;
    private String traceContext;
    private String headers;
    private boolean encrypted;
    private Instant createdAt;
    /** The group that gets the message; null for all. */
    private String onlyGroup;
    /** Stands for the value of a field of the payload, if the limits of the queue go by one; otherwise null. */
    private UUID limitKey;
    /** Null for the usual one. */
    private Short priority;
    private Instant expiresAt;
    /** Null unless it was delayed or buffered. */
    private Instant pushedAt;
    /** Null if its dedup window begins at {@code createdAt}. */
    private Instant windowFrom;
    /** The transactionId that it had first, if it is a replay under a new one. */
    private String replayOf;
    /** JSON text, or an envelope if it is encrypted. */
    private String payload;

    protected Message() {
    }

    /** The primary key. */
    public record Address(long partitionId, long offset) {
    }
}
