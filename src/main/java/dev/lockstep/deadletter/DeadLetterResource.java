package dev.lockstep.deadletter;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.lockstep.deadletter.DeadLetterBatches.Batch;
import dev.lockstep.deadletter.DeadLetterRepository.Filter;
import dev.lockstep.deadletter.DeadLetterViews.DeadLetterList;
import dev.lockstep.deadletter.DeadLetterViews.Searched;
import dev.lockstep.platform.audit.Audited;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.json.UnsetFilters;
import dev.lockstep.platform.rest.ErrorResponse;
import dev.lockstep.platform.rest.Page;
import dev.lockstep.platform.rest.Parameters;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.platform.security.Right;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** {@code /api/v1/dlq} (contract section F.1). */
@Path("/api/v1/dlq")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class DeadLetterResource {
    private static final int LIMIT = 100;
    private static final int MAX_LIMIT = 1000;
    private static final int REASONS = 50;
    private static final int MAX_REASONS = 200;
    /** Dead letters whose errors are grouped. */
    private static final int SAMPLE = 10_000;
    /** Dead letters that one transaction deletes, so that each ends soon. */
    private static final int DELETED_AT_ONCE = 10_000;
    /** Confirms that an export has applied {@code where} and {@code payloadContains}. */
    private static final String FILTERED = "x-lockstep-filtered";

    @Inject
    private DeadLetterExport export;
    @Inject
    private DeadLetterSearch search;

    @Inject
    private DeadLetterRepository deadLetters;
    @Inject
    private ReplayService replays;
    @Inject
    private ReplayResponses replayResponses;
    @Inject
    private DeadLetterBatches batches;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;
    @Inject
    private DeadLetterRights rights;

    /** @param consumerGroup null = of all groups; @param next where a search goes on */
    public record Purged(boolean success, String queue, String consumerGroup, long deleted, @JsonUnwrapped Searched search,
                         @JsonInclude(JsonInclude.Include.NON_NULL) String next) {
    }

    public record NotPurged(boolean success, String error, String code, String message) {
    }

    @GET
    @QueueFrom(Source.QUERY)
    public DeadLetterList list(@QueryParam("queue") String queue, @QueryParam("consumerGroup") String group,
                               @QueryParam("partition") String partition, @QueryParam("reason") String reason,
                               @QueryParam("errorContains") String errorContains,
                               @QueryParam("from") String from, @QueryParam("to") String to, @QueryParam("limit") String limit,
                               @QueryParam("offset") String offset, @QueryParam("after") String after,
                               @QueryParam("where") String where, @QueryParam("payloadContains") String payloadContains,
                               @QueryParam("orTransactionId") String orTransactionId) {
        Optional<ContentFilter> content = content(where, payloadContains, after).map(sought -> sought.orTransactionId(orTransactionId));
        Filter filter = filter(queue, group, partition, reason, errorContains, from, to);
        Page page = Page.of(limit, offset, LIMIT, MAX_LIMIT);
        UUID tenant = caller.get().tenant();
        return content.map(sought -> search.list(tenant, filter, sought, page, Parameters.name(after)))
            .orElseGet(() -> transactions.call(() -> deadLetters.list(tenant, filter, page)));
    }

    /** All dead letters of a filter, as JSON Lines. */
    @GET
    @Path("export")
    @Produces(DeadLetterExport.MEDIA_TYPE)
    @QueueFrom(Source.QUERY)
    public Response export(@QueryParam("queue") String queue, @QueryParam("consumerGroup") String group,
                           @QueryParam("partition") String partition, @QueryParam("reason") String reason,
                           @QueryParam("errorContains") String errorContains,
                           @QueryParam("from") String from, @QueryParam("to") String to,
                           @QueryParam("where") String where, @QueryParam("payloadContains") String payloadContains,
                           @QueryParam("orTransactionId") String orTransactionId) {
        caller.requirePayloads();
        Optional<ContentFilter> content = ContentFilter.of(where, payloadContains).map(sought -> sought.orTransactionId(orTransactionId));
        Filter filter = filter(queue, group, partition, reason, errorContains, from, to);
        return Response.ok(export.of(caller.get().tenant(), filter, content), DeadLetterExport.MEDIA_TYPE)
            .header(FILTERED, content.isPresent())
            .header("Content-Disposition", "attachment; filename=\"dead-letters.jsonl\"").build();
    }

    /** Why messages are dead letters: the newest ones, grouped by their errors. */
    @GET
    @Path("reasons")
    @QueueFrom(Source.QUERY)
    public DeadLetterReasons reasons(@QueryParam("queue") String queue, @QueryParam("consumerGroup") String group,
                                     @QueryParam("partition") String partition, @QueryParam("reason") String reason,
                                     @QueryParam("errorContains") String errorContains,
                                     @QueryParam("from") String from, @QueryParam("to") String to, @QueryParam("limit") String limit) {
        Filter filter = filter(queue, group, partition, reason, errorContains, from, to);
        long reasons = Parameters.limit(limit, REASONS, MAX_REASONS);
        return transactions.call(() -> deadLetters.reasons(caller.get().tenant(), filter, SAMPLE, reasons));
    }

    /** Deletes the dead letters of a queue that the list has for the same filters, in as many transactions as it takes. A search ends with its page. */
    @DELETE
    @Audited
    @Destructive(narrowedBy = {"reason", "errorContains"})
    @RequiredLevel(AccessLevel.ADMIN)
    @QueueFrom(Source.QUERY)
    public Response purge(@QueryParam("queue") String queue, @QueryParam("consumerGroup") String group,
                          @QueryParam("partition") String partition, @QueryParam("reason") String reason,
                          @QueryParam("errorContains") String errorContains,
                          @QueryParam("from") String from, @QueryParam("to") String to, @QueryParam("after") String after,
                          @QueryParam("where") String where, @QueryParam("payloadContains") String payloadContains) {
        UnsetFilters.refuseEmpty("consumerGroup", group);
        UnsetFilters.refuseEmpty("partition", partition);
        UnsetFilters.refuseEmpty("reason", reason);
        UnsetFilters.refuseEmpty("from", from);
        UnsetFilters.refuseEmpty("to", to);
        SoughtText.check("errorContains", errorContains);
        Optional<ContentFilter> content = content(where, payloadContains, after);
        Filter filter = filter(queue, group, partition, reason, errorContains, from, to);
        if (filter.queue() == null) {
            return ErrorResponse.response(ErrorCode.BAD_REQUEST,
                new NotPurged(false, "queue is required", ErrorCode.BAD_REQUEST.wireName(),
                    "a purge of dead letters names the queue exactly"));
        }
        if (content.isPresent()) {
            Batch batch = batches.delete(caller.get(),
                search.oldest(caller.get().tenant(), filter, content.get(), DELETED_AT_ONCE, Parameters.name(after)));
            return Response.ok(new Purged(true, filter.queue(), filter.group(), batch.done(), batch.search(), batch.next())).build();
        }
        long deleted = 0;
        int last = DELETED_AT_ONCE;
        while (last == DELETED_AT_ONCE) {
            last = transactions.call(() -> deadLetters.deleteSome(caller.get().tenant(), filter, DELETED_AT_ONCE));
            deleted += last;
        }
        return Response.ok(new Purged(true, filter.queue(), filter.group(), deleted, null, null)).build();
    }

    /** Replays the oldest dead letters of a filter. */
    @POST
    @Path("replay")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @Audited
    @Destructive(narrowedBy = {"reason", "errorContains"})
    @QueueFrom(Source.CODE)
    public Batch replay(byte[] body) {
        return batches.replay(caller.get(), body);
    }

    /** Deletes the oldest dead letters of a filter. */
    @POST
    @Path("delete")
    @RequiredLevel(AccessLevel.ADMIN)
    @Audited
    @Destructive(narrowedBy = {"reason", "errorContains"})
    @QueueFrom(Source.CODE)
    public Batch delete(byte[] body) {
        return batches.delete(caller.get(), body);
    }

    @POST
    @Audited
    @Destructive
    @Path("{id}/replay")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.CODE)
    public Response replay(@PathParam("id") String id, byte[] body) {
        Optional<UUID> deadLetter = Parameters.uuid(id);
        deadLetter.ifPresent(one -> rights.require(Right.OPERATE, List.of(one)));
        return deadLetter.isEmpty() ? ReplayResponses.gone()
            : replayResponses.of(body, target -> replays.replay(caller.get(), deadLetter.get(), target));
    }

    private Optional<ContentFilter> content(String where, String payloadContains, String after) {
        Optional<ContentFilter> content = ContentFilter.of(where, payloadContains);
        if (content.isPresent()) {
            caller.requirePayloads();
        } else if (after != null) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "after continues a search, so it needs where or payloadContains");
        }
        return content;
    }

    private static Filter filter(String queue, String group, String partition, String reason, String errorContains, String from,
                                 String to) {
        return new Filter(Parameters.name(queue), Parameters.name(group), Parameters.name(partition), Parameters.name(reason),
            "".equals(errorContains) ? null : errorContains, Parameters.instant("from", from), Parameters.instant("to", to));
    }
}
