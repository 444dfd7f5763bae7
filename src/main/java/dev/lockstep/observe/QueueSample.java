package dev.lockstep.observe;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.time.Instant;

/** The counters of a queue at a full minute, all since the queue was created. SQL inserts the rows ({@link SampleRepository}). */
@Entity
@Table(name = "queue_sample", schema = "lockstep")
@IdClass(QueueSample.Key.class)
public class QueueSample {
    @Id
    private long queueId;
    @Id
    private Instant sampledAt;
    private long pushed;
    /** Settled, by each group that settled them. */
    private long consumed;
    /** Removed by retention. */
    private long removed;

    protected QueueSample() {
    }

    /** The primary key. */
    public record Key(long queueId, Instant sampledAt) {
    }
}
