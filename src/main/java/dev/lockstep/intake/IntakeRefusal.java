package dev.lockstep.intake;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Why pushes in SQL to a queue are refused. */
@NullMarked
@Entity
@SuppressWarnings("UnusedVariable") // SQL reads the columns
@Table(name = "intake_refusal", schema = "lockstep")
public class IntakeRefusal {
    @Id
    private long queueId;
    private @Nullable String reason;

    protected IntakeRefusal() {
    }
}
