package dev.lockstep.intake;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A push or an ack that a program has committed in SQL, or a message on a detour, until a node takes it. */
@NullMarked
@Entity
@SuppressWarnings("UnusedVariable") // SQL reads the columns
@Table(name = "intake", schema = "lockstep")
public class IntakeEntry {
    @Id
    private long id;
    @Column(columnDefinition = "xid8")
    private @Nullable String writer;
    private long queueId;
    private @Nullable String partitionName;
    private @Nullable String transactionId;
    private @Nullable String payload;
    @Column(columnDefinition = "jsonb")
    private @Nullable String options;
    private @Nullable String producer;
    private @Nullable Instant pushedAt;
    private @Nullable Long ackedPartition;
    private @Nullable String ackedGroup;
    private @Nullable Integer acks;
    private boolean isDetour;
    private @Nullable UUID traceId;
    private @Nullable String traceContext;
    private @Nullable String headers;
    private @Nullable Short priority;
    private @Nullable Instant expiresAt;

    protected IntakeEntry() {
    }
}
