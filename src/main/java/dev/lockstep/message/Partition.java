package dev.lockstep.message;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.time.Instant;

/** A partition of a queue, mapped for queries. Every push changes the row, so SQL does that ({@link MessageRepository}). */
@Entity
@Table(name = "partition", schema = "lockstep")
public class Partition {
    @Id
    private long id;
    private long queueId;
    private String name;
    /** The offset of the next message. */
    private long nextOffset;
    /** The offset of the first message that retention has not removed. */
    private long logStart;
    /** No later message has an earlier created_at. */
    private Instant lastCreatedAt;
    /** The bytes of the largest payload with its transactionId that was ever stored here. Pops measure messages only where it is large. */
    private long largestMessage;
    /** Behind the last message that is for one group alone. */
    private long onlyGroupEnd;
    /** Behind the last message that has a time to live. */
    private long expiringEnd;
    /** Before this offset, retention may have left gaps. */
    private long sweptEnd;
    /** Whether it ever had a delayed message. */
    private boolean hasDelayed;
    private Instant createdAt;
    /** How often the row was updated; a trigger counts. */
    private long changes;
    /** Last column of the indexes, so that a search meets the newest versions of the row first. */
    private long era;

    protected Partition() {
    }

    /** Keeps the names of a queue's partitions unique; triggers on {@link Partition} write the rows. */
    @Entity(name = "PartitionKey")
    @Table(name = "partition_key", schema = "lockstep")
    @IdClass(Partition.KeyId.class)
    public static class Key {
        @Id
        private long queueId;
        @Id
        private String name;

        protected Key() {
        }
    }

    /** The primary key of {@link Key}. */
    public record KeyId(long queueId, String name) {
    }
}
