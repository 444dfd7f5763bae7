package dev.lockstep.retention;

import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The ids of a message that retention has removed. They stay until its dedup window ends. */
@NullMarked
@Entity
@SuppressWarnings("UnusedVariable") // SQL reads the columns
@Table(name = "removed_message", schema = "lockstep")
public class RemovedMessage {
    @EmbeddedId
    private Key key;
    private UUID messageId;
    private String transactionId;
    private Instant createdAt;
    private Instant dueAt;

    /** Where the message was. */
    @Embeddable
    public record Key(long partitionId, long messageOffset) implements Serializable {
    }

    protected RemovedMessage() {
    }
}
