package dev.lockstep.cursor;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.UUID;

/**
 * The position and the lease of a consumer group on a partition, mapped for queries. Every pop and ack changes the row, so SQL does that.
 */
@Entity
@Table(name = "cursor", schema = "lockstep")
@IdClass(Cursor.KeyId.class)
public class Cursor {
    @Id
    private long partitionId;
    @Id
    private String consumerGroup;
    /** The last settled offset, -1 before the first one. */
    private long committed;
    /** Where the subscription began, and how far back seeks have gone; see {@code SubscriptionStart}. */
    private Long startOffset;
    private Long seekOffset;
    /** The message whose ack has delayed the next delivery. */
    private Long delayedOffset;
    private UUID leaseId;
    private Long leaseStart;
    private Long leaseEnd;
    private Instant leaseUntil;
    private Instant leaseAcquiredAt;
    /** The offsets of the last batch of a filtered group. */
    private long[] leaseMatches;
    /** The last lease that ended because its whole batch was settled. */
    private UUID releasedLeaseId;
    private Long releasedFrom;
    private Long releasedTo;
    private long retriesUsed;
    private Long attemptOffset;
    private int attemptCount;
    /** The last message of the last lease that expired, if the queue counts this. */
    private Long expiredOffset;
    /** How often the lease of this message alone has expired. */
    private Integer expiredCount;
    /** The end of the delay after a failed message. */
    private Instant notBefore;
    private String metadata;
    private long totalConsumed;
    private Instant lastConsumedAt;
    /** These three are null unless the cursor is shared; see {@code HandOutDecision}. */
    private Long scanned;
    private Long ahead;
    private Instant nextDue;
    /** How far a shared cursor has handed out each priority; see {@code SharedCursors}. */
    private long[] marks;
    /** How many jobs a shared cursor has handed out since the last retry; see {@code Turns}. */
    private Short sinceRetry;
    /** How often the row was updated; a trigger counts. */
    private long changes;
    /** Last column of the index, so that a search meets the newest versions of the row first. */
    private long era;

    protected Cursor() {
    }

    /** Keeps cursors unique; triggers on {@link Cursor} write the rows. */
    @Entity(name = "CursorKey")
    @Table(name = "cursor_key", schema = "lockstep")
    @IdClass(Cursor.KeyId.class)
    public static class Key {
        @Id
        private long partitionId;
        @Id
        private String consumerGroup;

        protected Key() {
        }
    }

    /** The primary key of {@link Key}, which also identifies the cursor. */
    public record KeyId(long partitionId, String consumerGroup) {
    }
}
