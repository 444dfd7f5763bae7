package dev.lockstep.queue;

import jakarta.persistence.Column;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.UUID;

/** A queue of a tenant. SQL inserts the rows, so that concurrent calls can create the same queue; entities read and change them. */
@Entity
@Table(name = "queue", schema = "lockstep")
public class Queue {
    @Id
    private long id;
    @Column(insertable = false, updatable = false)
    private UUID publicId;
    @Column(updatable = false)
    private UUID tenant;
    @Column(updatable = false)
    private String name;
    private String namespace;
    private String task;
    @Embedded
    private QueueOptions options;
    @Column(insertable = false, updatable = false)
    private Instant createdAt;

    protected Queue() {
    }

    public long id() {
        return id;
    }

    /** The id that clients see. */
    public UUID publicId() {
        return publicId;
    }

    public UUID tenant() {
        return tenant;
    }

    public String name() {
        return name;
    }

    /** A label for discovery; empty = none. */
    public String namespace() {
        return namespace;
    }

    /** A label for discovery; empty = none. */
    public String task() {
        return task;
    }

    public Instant createdAt() {
        return createdAt;
    }

    public QueueOptions options() {
        return options;
    }

    void configure(String newNamespace, String newTask, QueueOptions newOptions) {
        namespace = newNamespace;
        task = newTask;
        options = newOptions;
    }
}
