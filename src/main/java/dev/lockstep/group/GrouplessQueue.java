package dev.lockstep.group;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.jspecify.annotations.NullMarked;

/** A queue that consumers without a group have popped. Retention counts them as a group on all its partitions. */
@NullMarked
@Entity
@Table(name = "groupless_queue", schema = "lockstep")
public class GrouplessQueue {
    @Id
    private long queueId;

    protected GrouplessQueue() {
    }
}
