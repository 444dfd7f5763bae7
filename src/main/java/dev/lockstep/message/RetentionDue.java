package dev.lockstep.message;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;

/** When to check a partition for messages that are too old. Partitions without messages or rules have no row. */
@Entity
@Table(name = "retention_due", schema = "lockstep")
public class RetentionDue {
    @Id
    @Column(name = "partition_id")
    private long partitionId;
    @Column(name = "due_at", nullable = false)
    private Instant dueAt;

    private long revisitFrom;

    protected RetentionDue() {
    }
}
