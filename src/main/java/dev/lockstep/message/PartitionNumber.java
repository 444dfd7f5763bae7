package dev.lockstep.message;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.jspecify.annotations.NullMarked;

/** The id of a partition, which no other can have. Triggers write the rows. */
@NullMarked
@Entity
@Table(name = "partition_number", schema = "lockstep")
public class PartitionNumber {
    @Id
    private long id;

    protected PartitionNumber() {
    }
}
