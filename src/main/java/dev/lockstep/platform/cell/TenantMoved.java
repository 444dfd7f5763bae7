package dev.lockstep.platform.cell;

import java.util.UUID;
import org.jspecify.annotations.NullMarked;

/** The event that a tenant is assigned to another cell. Observers run in the transaction that stores the assignment. */
@NullMarked
public record TenantMoved(UUID tenant, Cell from, Cell to) {
}
