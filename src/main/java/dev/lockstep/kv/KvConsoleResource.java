package dev.lockstep.kv;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonRawValue;
import dev.lockstep.kv.KvEntryRepository.Namespace;
import dev.lockstep.kv.KvPages.PageRequest;
import dev.lockstep.kv.KvPages.PageRow;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.platform.security.Right;
import dev.lockstep.step.KeyResult;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.core.Context;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;

/** Namespaces and their keys for browsing (contract section C.1). */
@Path("/api/v1/resources/kv")
@RequiredLevel(AccessLevel.READ_ONLY)
public class KvConsoleResource {
    @Inject
    private KvEntryRepository repository;
    @Inject
    private Transactions transactions;
    @Inject
    private CurrentCaller currentCaller;
    @Context
    private HttpServletRequest request;

    /**
     * A page.
     *
     * @param truncated whether more rows follow
     * @param nextAfter the last key of the page if more follow, else null
     */
    record Page(List<Row> rows, boolean truncated, String nextAfter) {
        /** @param values by key, unless only keys were asked for. A row that was removed in the meantime has none, and is left out. */
        static Page of(PageRequest request, List<PageRow> shown, Map<String, KeyResult.Entry> values, boolean truncated) {
            List<Row> rows = shown.stream().map(row -> Row.of(request, row, values.get(row.key()))).filter(Objects::nonNull).toList();
            return new Page(rows, truncated, truncated ? shown.get(shown.size() - 1).key() : null);
        }
    }

    /** A row: without {@code value} if only keys were asked for, with {@code expired} if expired rows were asked for. */
    record Row(String key, @JsonRawValue @JsonInclude(JsonInclude.Include.NON_NULL) String value, long version, String expiresAt,
               String updatedAt, @JsonInclude(JsonInclude.Include.NON_NULL) Boolean expired) {
        static Row of(PageRequest request, PageRow row, KeyResult.Entry entry) {
            Boolean expired = request.includeExpired() ? row.expired() : null;
            if (request.keysOnly()) {
                return new Row(row.key(), null, row.version(), WireTime.micros(row.expiresAt()), WireTime.micros(row.updatedAt()), expired);
            }
            return entry == null ? null : new Row(entry.key(), entry.value().text(), entry.version(), WireTime.micros(entry.expiresAt()),
                WireTime.micros(entry.updatedAt()), expired);
        }
    }

    /** All namespaces. */
    record Namespaces(List<Namespace> namespaces) {
    }

    /** Lists the keys of a namespace. */
    @POST
    @Path("list")
    @RequiredLevel(AccessLevel.READ_ONLY)
    @QueueFrom(Source.CODE)
    public Response list(byte[] body) {
        return KvRoutes.respond(() -> {
            KvRoutes.requireNoQuery(request.getQueryString());
            PageRequest page = PageRequest.of(KvRoutes.object(body));
            currentCaller.rights().requireNamespace(Right.READ, page.namespace());
            UUID tenant = currentCaller.get().tenant();
            return KvRoutes.ok(transactions.call(() -> page(tenant, page)));
        });
    }

    /** Reads the values only of the rows that are shown. */
    private Page page(UUID tenant, PageRequest page) {
        List<PageRow> rows = repository.page(tenant, page);
        List<PageRow> shown = page.shown(rows);
        Map<String, KeyResult.Entry> values = page.keysOnly() || shown.isEmpty() ? Map.of()
            : repository.find(tenant, page.namespace(), shown.stream().map(PageRow::key).toList());
        return Page.of(page, shown, values, shown.size() < rows.size());
    }

    /** Lists the namespaces with their numbers of rows. */
    @GET
    @Path("namespaces")
    @QueueFrom(Source.NOWHERE)
    public Response namespaces() {
        return KvRoutes.respond(() -> {
            KvRoutes.requireNoQuery(request.getQueryString());
            UUID tenant = currentCaller.get().tenant();
            return KvRoutes.ok(new Namespaces(transactions.call(() -> repository.namespaces(tenant))));
        });
    }
}
