package dev.lockstep.browse;

import dev.lockstep.append.DelayedMessageService;
import dev.lockstep.browse.DelayedBrowseRepository.After;
import dev.lockstep.browse.DelayedBrowseRepository.DelayedList;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.audit.Audited;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.rest.Parameters;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import dev.lockstep.queue.Queue;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.Encoded;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** {@code /api/v1/resources/queues/{queue}/delayed}: messages that wait for the end of their delay. */
@NullMarked
@Path("/api/v1/resources/queues/{queue}/delayed")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class DelayedResource {
    private static final int LIMIT = 100;
    private static final int MAX_LIMIT = 1000;

    @Inject
    private QueueBrowseRepository queues;

    @Inject
    private DelayedBrowseRepository lists;

    @Inject
    private DelayedMessageService messages;

    @Inject
    private CurrentCaller caller;

    @Inject
    private Transactions transactions;

    /** Whether the message was still delayed, so that the call has had its effect. */
    public record DelayedChange(boolean found) {
    }

    /** The soonest first; with an id, that message alone. */
    @GET
    @QueueFrom(Source.PATH)
    public DelayedList list(@Encoded @PathParam("queue") String queue, @QueryParam("limit") @Nullable String limit,
        @QueryParam("after") @Nullable String after, @QueryParam("id") @Nullable String id) {
        String name = Names.ofSegment(queue);
        long most = Parameters.limit(limit, LIMIT, MAX_LIMIT);
        After start = After.of(after);
        Optional<UUID> sought = Optional.ofNullable(Parameters.name(id))
            .map(text -> Parameters.uuid(text).orElseThrow(() -> new Refusal(ErrorCode.BAD_REQUEST, "id must be a UUID")));
        return transactions.call(() -> {
            Queue found = queues.require(caller.get().tenant(), name);
            return sought.map(one -> lists.find(found, one)).orElseGet(() -> lists.list(found, start, most));
        });
    }

    @POST
    @Audited
    @Destructive
    @Path("{messageId}/run")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.PATH)
    public DelayedChange run(@Encoded @PathParam("queue") String queue, @PathParam("messageId") String id) {
        String name = Names.ofSegment(queue);
        return change(id, message -> messages.run(caller.get().tenant(), name, message));
    }

    @DELETE
    @Audited
    @Destructive
    @Path("{messageId}")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.PATH)
    public DelayedChange cancel(@Encoded @PathParam("queue") String queue, @PathParam("messageId") String id) {
        String name = Names.ofSegment(queue);
        return change(id, message -> messages.cancel(caller.get().tenant(), name, message));
    }

    private DelayedChange change(String id, Predicate<UUID> change) {
        return new DelayedChange(Parameters.uuid(id).filter(message -> transactions.retry(() -> change.test(message))).isPresent());
    }
}
