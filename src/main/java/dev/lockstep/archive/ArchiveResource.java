package dev.lockstep.archive;

import dev.lockstep.archive.ArchiveRepository.ArchivePage;
import dev.lockstep.archive.ArchiveRepository.Selection;
import dev.lockstep.platform.audit.Audited;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.json.UnsetFilters;
import dev.lockstep.platform.rest.Parameters;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** {@code /api/v1/archive}: the messages that handlers have archived. */
@NullMarked
@Path("/api/v1/archive")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class ArchiveResource {
    private static final int LIMIT = 100;
    private static final int MAX_LIMIT = 1000;

    @Inject
    private ArchiveRepository archive;

    @Inject
    private CurrentCaller caller;

    @Inject
    private Transactions transactions;

    /** How many archived messages of a queue were deleted. */
    public record ArchiveDeletion(String queue, long deleted) {
    }

    /** A page of a queue's archive. */
    @GET
    @QueueFrom(Source.QUERY)
    public ArchivePage list(@QueryParam("queue") @Nullable String queue, @QueryParam("transactionId") @Nullable String transactionId,
                            @QueryParam("from") @Nullable String from, @QueryParam("to") @Nullable String to,
                            @QueryParam("after") @Nullable String after, @QueryParam("limit") @Nullable String limit) {
        Selection selection = selection(queue, transactionId, from, to);
        long most = Parameters.limit(limit, LIMIT, MAX_LIMIT);
        return transactions.call(() -> archive.list(caller.get().tenant(), selection, Parameters.name(after), most));
    }

    /** Deletes what the list has for the same filters, in as many transactions as it takes. */
    @DELETE
    @Audited
    @Destructive
    @RequiredLevel(AccessLevel.ADMIN)
    @QueueFrom(Source.QUERY)
    public ArchiveDeletion delete(@QueryParam("queue") @Nullable String queue, @QueryParam("transactionId") @Nullable String transactionId,
                                  @QueryParam("from") @Nullable String from, @QueryParam("to") @Nullable String to) {
        UnsetFilters.refuseEmpty("transactionId", transactionId);
        UnsetFilters.refuseEmpty("from", from);
        UnsetFilters.refuseEmpty("to", to);
        Selection selection = selection(queue, transactionId, from, to);
        return new ArchiveDeletion(selection.queue(), deleteAll(selection));
    }

    /** Each transaction begins where the one before has ended, because the index keeps what was deleted until vacuum comes. */
    private long deleteAll(Selection selection) {
        long deleted = 0;
        Selection rest = selection;
        while (true) {
            Selection next = rest;
            List<Instant> some = transactions.call(() -> archive.deleteSome(caller.get().tenant(), next, MAX_LIMIT));
            deleted += some.size();
            if (some.size() < MAX_LIMIT) {
                return deleted;
            }
            rest = selection.since(Collections.max(some));
        }
    }

    private static Selection selection(@Nullable String queue, @Nullable String transactionId, @Nullable String from, @Nullable String to) {
        String name = Parameters.name(queue);
        if (name == null) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "queue is required");
        }
        return new Selection(name, Parameters.name(transactionId), Parameters.instant("from", from), Parameters.instant("to", to));
    }
}
