package dev.lockstep.platform.audit;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.QuotesValues;
import dev.lockstep.platform.security.RequiredLevel;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.regex.Pattern;

/** {@code GET /api/v1/audit}: who changed what. */
@Path("/api/v1/audit")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
@QueueFrom(Source.NOWHERE)
public class AuditResource {
    private static final int LIMIT = 100;
    private static final int MAX_LIMIT = 1000;
    /** A filter and all behind it, because a detail may be cut off anywhere. */
    private static final Pattern FILTER = Pattern.compile("(\"(?:where|payloadContains)\":|[?&](?:where|payloadContains)=).*", Pattern.DOTALL);
    private static final String SHOWN = "$1" + QuotesValues.HIDDEN;

    @Inject
    private AuditRepository repository;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;

    /** The newest change first. */
    public record AuditLog(List<Entry> entries) {
    }

    /**
     * A change.
     *
     * @param author the subject of the token; null without one
     * @param address from where the request came; behind a proxy, this may be the proxy
     * @param action the HTTP method and the path
     * @param subject the names in the request, null without any
     * @param detail the start of its query and body, without a payload; null without them
     * @param count how many jobs, messages or dead letters it cancelled, deleted or replayed; absent for other changes
     */
    public record Entry(String id, String at, String author, String address, String action, String subject, int status,
                        String detail, @JsonInclude(JsonInclude.Include.NON_NULL) Long count) {
        static Entry of(AuditEntry entry, boolean showsFilters) {
            AuditDetail stored = AuditDetail.ofColumn(entry.detail());
            String detail = stored.request().isEmpty() ? null : stored.request();
            return new Entry(Long.toString(entry.id()), WireTime.micros(entry.at()), entry.author(), entry.address(), entry.action(),
                entry.subject(), entry.status(), showsFilters || detail == null ? detail : FILTER.matcher(detail).replaceFirst(SHOWN),
                stored.count().isPresent() ? Long.valueOf(stored.count().getAsLong()) : null);
        }
    }

    @GET
    public AuditLog list(@QueryParam("limit") String limit, @QueryParam("before") String before) {
        int atMost = (int) Math.min(MAX_LIMIT, Math.max(1, number("limit", limit, LIMIT)));
        long end = number("before", before, Long.MAX_VALUE);
        return new AuditLog(transactions.call(() -> repository.list(caller.get().tenant(), end, atMost)).stream().map(entry -> Entry.of(entry, caller.mayReadPayloads())).toList());
    }

    private static long number(String parameter, String text, long absent) {
        try {
            return text == null || text.isEmpty() ? absent : Long.parseLong(text);
        } catch (NumberFormatException notANumber) {
            throw new Refusal(ErrorCode.BAD_REQUEST, parameter + " must be an integer");
        }
    }
}
