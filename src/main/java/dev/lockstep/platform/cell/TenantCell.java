package dev.lockstep.platform.cell;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.UUID;

/** The cell of a tenant that is not in the first one. */
@Entity
@Table(name = "tenant_cell", schema = "lockstep")
public class TenantCell {
    @Id
    private UUID tenant;
    private String cell;

    protected TenantCell() {
    }

    TenantCell(UUID tenant, String cell) {
        this.tenant = tenant;
        this.cell = cell;
    }
}
