package dev.lockstep.intake;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.jspecify.annotations.NullMarked;

/** The limits of a push in SQL. */
@NullMarked
@Entity
@SuppressWarnings("UnusedVariable") // SQL reads the columns
@Table(name = "intake_limit", schema = "lockstep")
public class IntakeLimit {
    @Id
    private boolean id;
    private long payloadBytes;
    private long headers;
    private long headerBytes;

    protected IntakeLimit() {
    }
}
