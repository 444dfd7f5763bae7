package dev.lockstep.hold;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** When a holder of leases has last said that it lives, and to which node. */
@NullMarked
@Entity
@Table(name = "heartbeat", schema = "lockstep")
public class Heartbeat {
    @Id
    String holder;
    String node;
    /** Null if the holder is that node itself. */
    @Nullable Integer leaseSeconds;
    Instant heardAt;

    protected Heartbeat() {
    }
}
