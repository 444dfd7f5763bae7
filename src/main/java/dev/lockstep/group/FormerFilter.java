package dev.lockstep.group;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;

/** A filter that was changed. It still judges the messages that were created before. */
@NullMarked
@Entity
@Table(name = "former_filter", schema = "lockstep")
@IdClass(FormerFilter.Key.class)
public class FormerFilter {
    @Id
    long queueId;
    @Id
    String consumerGroup;
    @Id
    Instant replacedAt;
    String messageFilter;

    /** The primary key. */
    public record Key(long queueId, String consumerGroup, Instant replacedAt) {
    }

    protected FormerFilter() {
    }

    FormerFilter(long queueId, String consumerGroup, Instant replacedAt, String messageFilter) {
        this.queueId = queueId;
        this.consumerGroup = consumerGroup;
        this.replacedAt = replacedAt;
        this.messageFilter = messageFilter;
    }
}
