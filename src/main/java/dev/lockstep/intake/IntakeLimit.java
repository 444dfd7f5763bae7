package dev.lockstep.intake;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.jspecify.annotations.NullMarked;

/** The limits of a push in SQL, and whether every role may use every queue. */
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
    private boolean publicWrites;
    private boolean publicConsumes;

    protected IntakeLimit() {
    }
}
