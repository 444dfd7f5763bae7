package dev.lockstep.jobs;

import dev.lockstep.browse.DeliveryStatus;
import dev.lockstep.platform.Names;
import dev.lockstep.platform.audit.Audited;
import dev.lockstep.platform.idempotency.IdempotentCalls;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.input.LenientFlag;
import dev.lockstep.platform.json.WireTime;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.Encoded;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.MediaType;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/** {@code /api/v1/resources/queues/{queue}/jobs/{transactionId}}: the status of a job, and its cancellation. */
@NullMarked
@Path("/api/v1/resources/queues/{queue}/jobs/{transactionId}")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.READ_ONLY)
public class JobResource {
    @Inject
    private JobCalls jobs;
    @Inject
    private IdempotentCalls idempotent;
    @Inject
    private CurrentCaller caller;

    /** The state of a job over all groups. Only a delayed job has {@code dueAt}. */
    public record Status(String state, @Nullable String dueAt, List<DeliveryStatus> standings) {
    }

    @GET
    @QueueFrom(Source.PATH)
    public Status status(@Encoded @PathParam("queue") String queue, @Encoded @PathParam("transactionId") String transactionId,
        @QueryParam("partition") @Nullable String partition) {
        JobView job = jobs.status(name(queue, partition, transactionId));
        return new Status(job.state().name().toLowerCase(Locale.ROOT), WireTime.micros(job.dueAt()), job.standings());
    }

    @DELETE
    @Audited
    @Destructive
    @RequiredLevel(AccessLevel.READ_WRITE)
    @QueueFrom(Source.PATH)
    public JobCalls.Cancelled cancel(@Encoded @PathParam("queue") String queue, @Encoded @PathParam("transactionId") String transactionId,
        @QueryParam("partition") @Nullable String partition, @QueryParam("abort") @Nullable String abort) {
        Removal removal = LenientFlag.isSet("abort", abort) ? Removal.Abort.now() : new Removal.Cancel();
        return jobs.cancel(name(queue, partition, transactionId), removal, idempotent.key(null, 200));
    }

    private JobName name(String queue, @Nullable String partition, String transactionId) {
        return JobName.of(caller.get().tenant(), Names.ofSegment(queue), partition, Names.ofSegment(transactionId));
    }
}
