package dev.lockstep.history;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.List;
import java.util.UUID;

/** What a worker recorded about a message. It outlives the message and its partition. SQL inserts the rows ({@link TraceRepository}). */
@Entity
@Table(name = "trace", schema = "lockstep")
public class Trace {
    @Id
    private UUID id;
    private UUID tenant;
    private Long partitionId;
    private String transactionId;
    private UUID messageId;
    private String consumerGroup;
    private String eventType;
    private String worker;
    private String[] names;
    private String data;
    private Instant createdAt;

    protected Trace() {
    }

    UUID id() {
        return id;
    }

    /** Null for a trace without a partition. */
    Long partitionId() {
        return partitionId;
    }

    String transactionId() {
        return transactionId;
    }

    UUID messageId() {
        return messageId;
    }

    String consumerGroup() {
        return consumerGroup;
    }

    String eventType() {
        return eventType;
    }

    String worker() {
        return worker;
    }

    List<String> names() {
        return List.of(names);
    }

    /** JSON text. */
    String data() {
        return data;
    }

    Instant createdAt() {
        return createdAt;
    }

    /** A name of a trace. The primary key begins with tenant and name, and lists are read in its order. */
    @Entity(name = "TraceName")
    @Table(name = "trace_name", schema = "lockstep")
    @IdClass(NameId.class)
    public static class Name {
        @Id
        private UUID tenant;
        @Id
        private String name;
        @Id
        private Instant createdAt;
        @Id
        private UUID traceId;
        /** Of the message's address, to count the messages of a name. */
        private long messageHash;

        protected Name() {
        }
    }

    /** The primary key of {@link Name}. */
    public record NameId(UUID tenant, String name, Instant createdAt, UUID traceId) {
    }
}
