package dev.lockstep.message;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** A message that was pushed with a delay and is not due yet, mapped for queries. Pushes write the rows by SQL. */
@NullMarked
@Entity
@Table(name = "delayed_message", schema = "lockstep")
@IdClass(DelayedMessage.Key.class)
public class DelayedMessage {
    @Id
    long partitionId;
    @Id
    Instant dueAt;
    @Id
    UUID messageId;
    String transactionId;
    @Nullable UUID traceId;
    @Nullable String producerSub;
    @Nullable String traceContext;
    @Nullable String headers;
    @Nullable Short priority;
    @Nullable Instant expiresAt;
    @Nullable Instant pushedAt;
    boolean encrypted;
    String payload;

    /** The primary key. */
    public record Key(long partitionId, Instant dueAt, UUID messageId) {
    }

    /**
     * CDI event: delayed messages were pushed, and the earliest has this delay.
     *
     * @param since when the delay began, by {@link System#nanoTime()}. The commit may come much later
     */
    public record Added(Duration delay, long since) {
        public static Added now(long delayMillis) {
            return new Added(Duration.ofMillis(delayMillis), System.nanoTime());
        }

        /** Negative if the message is overdue. */
        public Duration left() {
            return delay.minusNanos(System.nanoTime() - since);
        }
    }

    protected DelayedMessage() {
    }
}
