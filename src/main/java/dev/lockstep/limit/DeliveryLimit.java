package dev.lockstep.limit;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.time.Instant;

/** What the limits of a queue have let through for one key. Claims lock the key, and write the row by SQL. */
@Entity
@Table(name = "delivery_limit", schema = "lockstep")
@IdClass(DeliveryLimit.KeyId.class)
public class DeliveryLimit {
    @Id
    private long queueId;
    /** Empty if all groups share the limits. */
    @Id
    private String consumerGroup;
    /** The start of the names of the partitions that count together, see {@link Limits.Key}. */
    @Id
    private String limitKey;
    /** The cursors whose leases count, with {@link #groups}. Some of the leases may have ended. Null if nobody counts leases. */
    private Long[] partitionIds;
    private String[] groups;
    /** When the rate allows as many messages at once as ever. */
    private Instant fullAt;
    /** How often the row was updated; a trigger counts. */
    private long changes;
    /** See {@link Cursor}. */
    private long era;

    protected DeliveryLimit() {
    }

    /** Identifies the row. */
    public record KeyId(long queueId, String consumerGroup, String limitKey) {
    }
}
