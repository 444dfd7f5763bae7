package dev.lockstep.platform.cell;

import dev.lockstep.platform.audit.Audited;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.job.PollJob;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.PUT;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;

/** {@code /api/v1/cells}: the cells of this server, and which tenants are in them. Only the default tenant may use it. */
@Path("/api/v1/cells")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.ADMIN)
@QueueFrom(Source.NOWHERE)
public class CellResource {
    @Inject
    private Assignments assignments;
    @Inject
    private PollJob poll;
    @Inject
    private CurrentCaller caller;

    /** @param tenants the cell of each tenant that is not in the first one */
    public record Cells(List<String> cells, Map<String, String> tenants) {
    }

    @GET
    public Cells list() {
        caller.get().requireOperator();
        Cell.first().run(poll::refresh);
        return cells();
    }

    private static Cells cells() {
        Map<String, String> tenants = new TreeMap<>();
        Cell.assigned().forEach((tenant, cell) -> tenants.put(tenant.toString(), cell));
        return new Cells(Cell.all().stream().map(Cell::name).toList(), tenants);
    }

    /**
     * Assigns a tenant to a cell. Its schedules follow it; all else that it has stored stays in its former cell.
     *
     * @throws Refusal not_found if there is no such cell, bad_request for the default tenant or a text that is no UUID
     */
    @PUT
    @Path("{cell}/tenants/{tenant}")
    @Audited
    public Cells assign(@PathParam("cell") String name, @PathParam("tenant") String text) {
        caller.get().requireOperator();
        Cell cell = Cell.named(name);
        UUID tenant = tenant(text);
        if (tenant.equals(Caller.DEFAULT_TENANT)) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "the default tenant is always in the first cell");
        }
        assignments.assign(tenant, cell);
        return cells();
    }

    private static UUID tenant(String text) {
        try {
            return UUID.fromString(text);
        } catch (IllegalArgumentException e) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "the tenant must be a UUID");
        }
    }
}
