package dev.lockstep.platform.maintenance;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Instant;

/** The stored position of a {@link Switch}. */
@Entity
@Table(name = "system_switch", schema = "lockstep")
public class SystemSwitch {
    @Id
    private String name;
    @Column(name = "is_on")
    private boolean isOn;
    @Column(name = "changed_at")
    private Instant changedAt;
}
