package dev.lockstep.hold;

import dev.lockstep.cursor.Cursor;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Table;
import java.time.Instant;
import java.util.UUID;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** Keeps a group's consumers from a partition while a worker undoes its handler's work and counts the attempt. */
@NullMarked
@Entity
@Table(name = "reservation", schema = "lockstep")
@IdClass(Cursor.KeyId.class)
public class Reservation {
    @Id
    private long partitionId;
    @Id
    private @Nullable String consumerGroup;
    @Nullable UUID token;
    @Nullable Instant until;

    protected Reservation() {
    }
}
