package dev.lockstep.retention;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A partition of a deleted queue whose messages are not deleted yet. */
@Entity
@Table(name = "dropped_partition", schema = "lockstep")
class DroppedPartition {
    @Id
    private long partitionId;

    protected DroppedPartition() {
    }

    long partitionId() {
        return partitionId;
    }
}
