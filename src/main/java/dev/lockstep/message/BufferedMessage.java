package dev.lockstep.message;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.UUID;

/** A message that was pushed during push maintenance and is not stored yet, mapped for queries ({@link BufferedMessageRepository}). */
@Entity
@Table(name = "buffered_message", schema = "lockstep")
public class BufferedMessage {
    @Id
    private long id;
    private UUID tenant;
    private String queueName;
    private String partitionName;
    private UUID messageId;
    private String transactionId;
    private UUID traceId;
    private String producerSub;
    private String traceContext;
    private String headers;
    private Short priority;
    private Instant expiresAt;
    private Instant dueAt;
    private Instant pushedAt;
    private boolean encrypted;
    private String payload;
    private Instant bufferedAt;

    protected BufferedMessage() {
    }
}
