package dev.lockstep.cursor;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonProperty;
import dev.lockstep.message.PartitionRights;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.JsonBody;
import dev.lockstep.platform.json.JsonValue;
import dev.lockstep.platform.json.JsonValue.Kind;
import dev.lockstep.platform.json.KnownNames;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import jakarta.inject.Inject;
import jakarta.ws.rs.Encoded;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** {@code POST /api/v1/lease/:leaseId/extend} (contract section B.5). */
@Path("api/v1/lease")
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_WRITE)
public class LeaseResource {
    private static final KnownNames FIELDS = KnownNames.of("field of an extension", "seconds", "listHeld")
        .advising("use seconds", "leaseSeconds", "leaseTime");
    private static final long DEFAULT_SECONDS = 60;

    @Inject
    private LeaseRepository leases;
    @Inject
    private Transactions transactions;
    @Inject
    private CurrentCaller caller;
    @Inject
    private PartitionRights rights;

    /** The earliest new end, under all three names that clients read. */
    public record Response(String leaseId, boolean success, int renewed, String newExpiresAt, String expiresAt,
                           @JsonProperty("lease_expires_at") String leaseExpiresAt,
                           @JsonInclude(JsonInclude.Include.NON_NULL) List<Held> held) {
    }

    /** @param offset null for an ordered partition */
    public record Held(String partitionId, @JsonInclude(JsonInclude.Include.NON_NULL) Long offset) {
    }

    private record Request(long seconds, boolean listsHeld) {
        static final Request DEFAULT = new Request(DEFAULT_SECONDS, false);
    }

    @POST
    @Path("{leaseId}/extend")
    @QueueFrom(Source.CODE)
    public Response extend(@Encoded @PathParam("leaseId") String segment, byte[] body) {
        String leaseId = Names.ofSegment(segment);
        Request request = parse(body);
        UUID tenant = caller.get().tenant();
        Optional<LeaseId> lease = LeaseId.parse(leaseId)
            .filter(id -> rights.requireForLease(id.partitionIds(), () -> transactions.prepare(() -> leases.isLive(tenant, id))));
        List<Instant> ends = lease.isEmpty() ? List.of()
            : transactions.call(() -> leases.extend(tenant, lease.get(), request.seconds()));
        String earliest = ends.stream().min(Instant::compareTo).map(WireTime::micros).orElse(null);
        List<Held> held = !request.listsHeld() ? null : ends.isEmpty() ? List.of() : held(tenant, lease.get());
        return new Response(leaseId, !ends.isEmpty(), ends.size(), earliest, earliest, earliest, held);
    }

    private List<Held> held(UUID tenant, LeaseId lease) {
        return transactions.call(() -> leases.held(tenant, lease)).stream()
            .map(one -> new Held(Long.toString(one.partitionId()), one.offset())).toList();
    }

    private static Request parse(byte[] body) {
        if (body == null || new String(body, StandardCharsets.UTF_8).isBlank()) {
            return Request.DEFAULT;
        }
        JsonValue root = JsonBody.parse(body, 1, ErrorCode.BAD_REQUEST);
        if (root.is(Kind.NULL)) {
            return Request.DEFAULT;
        }
        FIELDS.check(root);
        JsonValue seconds = root.is(Kind.OBJECT) ? root.fieldOrNull("seconds") : null;
        if (!root.is(Kind.OBJECT) || seconds != null && !seconds.isLong()) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "seconds must be an integer");
        }
        JsonValue listHeld = root.fieldOrNull("listHeld");
        if (listHeld != null && !listHeld.isBoolean()) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "listHeld must be true or false");
        }
        return new Request(seconds == null ? DEFAULT_SECONDS : Math.min(LeaseId.MAX_SECONDS, Math.max(1, seconds.asLong())),
            listHeld != null && listHeld.is(Kind.TRUE));
    }
}
