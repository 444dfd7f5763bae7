package dev.lockstep.admin;

import dev.lockstep.admin.TenantRepository.Part;
import dev.lockstep.platform.audit.Audited;
import dev.lockstep.platform.cell.Assignments;
import dev.lockstep.platform.cell.Cell;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.rest.ErrorResponse;
import dev.lockstep.platform.rest.Parameters;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.Caller;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.retention.QueueDeletionService;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/**
 * {@code /api/v1/resources/tenant}: deletes everything that a tenant owns (contract section F.3), in many transactions. A purge that was
 * interrupted is called again. What others write for the tenant during the purge may stay.
 */
@Path("/api/v1/resources/tenant")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.ADMIN)
@QueueFrom(Source.NOWHERE)
public class TenantResource {
    private static final int QUEUES_AT_ONCE = 100;
    private static final int ROWS_AT_ONCE = 10_000;

    @Inject
    private TenantRepository tenants;
    @Inject
    private QueueDeletionService queues;
    @Inject
    private Assignments assignments;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;

    public record Purged(boolean success, UUID tenant, boolean done, Deleted deleted) {
    }

    /** How many rows were deleted. Messages, cursors, registrations and dead letters are deleted with their queues. */
    public record Deleted(long queues, long kvRows, long timers, long traces) {
        private Deleted plus(Deleted other) {
            return new Deleted(queues + other.queues, kvRows + other.kvRows, timers + other.timers, traces + other.traces);
        }
    }

    public record NotPurged(boolean success, String error, String code) {
    }

    /** @param tenant the caller's own when it is absent; only the default tenant may name another */
    @DELETE
    @Audited
    @Destructive
    public Response purge(@QueryParam("tenant") String tenant) {
        try {
            UUID purged = purged(tenant, caller.get());
            return Response.ok(new Purged(true, purged, true, purge(purged))).build();
        } catch (Refusal refusal) {
            return ErrorResponse.response(refusal.code(), new NotPurged(false, refusal.getMessage(), refusal.code().wireName()));
        }
    }

    /** @throws Refusal when the text is not a UUID, the caller may not purge this tenant, or it is the default one */
    static UUID purged(String text, Caller caller) {
        UUID tenant = text == null || text.isEmpty() ? caller.tenant()
            : Parameters.uuid(text).orElseThrow(() -> new Refusal(ErrorCode.BAD_REQUEST, "tenant must be a UUID"));
        if (!tenant.equals(caller.tenant())) {
            caller.requireOperator();
        }
        if (tenant.equals(Caller.DEFAULT_TENANT)) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "refusing to purge the default tenant");
        }
        return tenant;
    }

    /** In all cells, because a tenant that was assigned to another one has left its data where it was. */
    private Deleted purge(UUID tenant) {
        // refuses a tenant whose cell this server does not have
        Cell.of(tenant);
        Deleted deleted = Cell.all().stream().map(cell -> cell.call(() -> purgeInCell(tenant))).reduce(Deleted::plus).orElseThrow();
        assignments.assign(tenant, Cell.first());
        return deleted;
    }

    private Deleted purgeInCell(UUID tenant) {
        Map<Part, Long> deleted = new EnumMap<>(Part.class);
        for (Part part : Part.values()) {
            deleted.put(part, purge(part, tenant));
        }
        return new Deleted(purgeQueues(tenant), deleted.get(Part.KEYS), deleted.get(Part.TIMERS), deleted.get(Part.TRACES));
    }

    private long purge(Part part, UUID tenant) {
        long deleted = 0;
        int last = ROWS_AT_ONCE;
        while (last == ROWS_AT_ONCE) {
            last = transactions.call(() -> tenants.deleteSome(part, tenant, ROWS_AT_ONCE));
            deleted += last;
        }
        return deleted;
    }

    private long purgeQueues(UUID tenant) {
        long deleted = 0;
        String last = "";
        List<String> names;
        do {
            String after = last;
            names = transactions.call(() -> tenants.queues(tenant, after, QUEUES_AT_ONCE));
            for (String name : names) {
                deleted += transactions.callLong(() -> queues.deleteAndEndEncryption(tenant, name)) ? 1 : 0;
                last = name;
            }
        } while (!names.isEmpty());
        return deleted;
    }
}
