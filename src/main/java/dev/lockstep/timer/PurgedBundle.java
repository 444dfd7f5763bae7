package dev.lockstep.timer;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** Says that a queue was purged or deleted while a timer waited for a bundle in it. */
@NullMarked
@Entity
@SuppressWarnings("UnusedVariable") // SQL reads the column
@Table(name = "purged_bundle", schema = "lockstep")
public class PurgedBundle {
    /** That of the timer. */
    @Id
    private UUID messageId;

    protected PurgedBundle() {
    }
}
