package dev.lockstep.archive;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.UUID;

/** A copy of a message that a handler archived. It stays until it expires or somebody deletes it, even if the queue is deleted. */
@Entity
@Table(name = "message_archive", schema = "lockstep")
public class ArchivedMessage {
    @Id
    private long id;
    private UUID tenant;
    private String queueName;
    private String partitionName;
    private long partitionId;
    @Column(name = "message_offset")
    private long offset;
    private String consumerGroup;
    private UUID messageId;
    private String transactionId;
    private UUID traceId;
    private String producerSub;
    private String headers;
    private boolean encrypted;
    /** JSON text, or an envelope if it is encrypted. */
    private String payload;
    private Instant messageCreatedAt;
    private Instant archivedAt;

    protected ArchivedMessage() {
    }
}
