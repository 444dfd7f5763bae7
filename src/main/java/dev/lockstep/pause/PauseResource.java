package dev.lockstep.pause;

import dev.lockstep.pause.PauseRepository.PauseView;
import dev.lockstep.pause.PauseRepository.Request;
import dev.lockstep.pause.PauseRepository.Target;
import dev.lockstep.platform.audit.Audited;
import dev.lockstep.platform.database.Transactions;
import dev.lockstep.platform.error.ErrorCode;
import dev.lockstep.platform.error.Refusal;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.job.PollJob;
import dev.lockstep.platform.json.RequestReader;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.Caller;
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
import jakarta.ws.rs.core.MediaType;
import jakarta.ws.rs.core.Response;
import java.util.List;

/** {@code /api/v1/pauses}: stops the deliveries of a queue, of a group, of a partition, or of a handler by its queue and group. */
@Path("/api/v1/pauses")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class PauseResource {
    /** Each node keeps all pauses in memory and reads them every second. */
    static final int MAX_PAUSES = 1000;

    @Inject
    private PauseRepository repository;
    @Inject
    private PollJob poll;
    @Inject
    private RequestReader requests;
    @Inject
    private CurrentCaller caller;
    @Inject
    private Transactions transactions;

    /** The pauses that have not ended, the oldest first. */
    public record PauseList(List<PauseView> pauses) {
    }

    /** @param queue what was paused, with the group and the partition; null for all of them */
    public record Removed(boolean success, String id, String queue, String consumerGroup, String partition) {
    }

    @GET
    @QueueFrom(Source.NOWHERE)
    public PauseList list() {
        return new PauseList(transactions.call(() -> repository.list(caller.get().tenant(), null)));
    }

    /** Begins a pause, or changes the one of the same queue, group and partition. */
    @POST
    @Audited
    @Destructive
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.CODE)
    public Response add(byte[] body) {
        Request request = requests.read(body, Request.class);
        caller.rights().require(Right.OPERATE, request.queue());
        Caller by = caller.get();
        PauseView added = transactions.call(() -> {
            Target target = repository.target(by.tenant(), request).orElseThrow(() -> notFound("Queue"));
            check(request, target);
            return repository.list(by.tenant(), repository.add(target, request, by.producerSub())).get(0);
        });
        poll.refresh();
        return Response.status(Response.Status.CREATED).entity(added).build();
    }

    private static void check(Request request, Target target) {
        if (request.partition() != null && target.partitionId() == null) {
            throw notFound("Partition");
        }
        if (!target.knowsGroup()) {
            throw notFound("Consumer group");
        }
        if (!target.isAhead()) {
            throw new Refusal(ErrorCode.BAD_REQUEST, "until must be in the future");
        }
        if (target.pauses() >= MAX_PAUSES) {
            throw new Refusal(ErrorCode.CONFLICT, "there are " + MAX_PAUSES + " pauses; remove some, or pause a whole queue or group");
        }
    }

    /** Ends a pause. Waiting consumers get messages at once. */
    @DELETE
    @Audited
    @Destructive
    @Path("{id}")
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.CODE)
    public Removed remove(@PathParam("id") String id) {
        PauseView removed = !id.matches("[0-9]{1,18}") ? null : transactions.call(() -> {
            List<PauseView> found = repository.list(caller.get().tenant(), Long.parseLong(id));
            found.forEach(pause -> caller.rights().requireStored(Right.OPERATE, pause.queue(), "pause"));
            return !found.isEmpty() && repository.remove(caller.get().tenant(), Long.parseLong(id)) ? found.get(0) : null;
        });
        if (removed == null) {
            throw notFound("Pause");
        }
        poll.refresh();
        return new Removed(true, id, removed.queue(), removed.consumerGroup(), removed.partition());
    }

    private static Refusal notFound(String what) {
        return new Refusal(ErrorCode.NOT_FOUND, what + " not found");
    }
}
