package dev.lockstep.jobs;

import dev.lockstep.platform.Names;
import dev.lockstep.platform.audit.Audited;
import dev.lockstep.platform.input.Destructive;
import dev.lockstep.platform.security.AccessLevel;
import dev.lockstep.platform.security.CurrentCaller;
import dev.lockstep.platform.security.QueueFrom;
import dev.lockstep.platform.security.QueueFrom.Source;
import dev.lockstep.platform.security.RequiredLevel;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Encoded;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.MediaType;
import org.jspecify.annotations.NullMarked;

/** {@code /api/v1/resources/queues/{queue}/cancel-jobs}: cancels the jobs that match a filter. */
@NullMarked
@Path("/api/v1/resources/queues/{queue}/cancel-jobs")
@ApplicationScoped
@Produces(MediaType.APPLICATION_JSON)
@RequiredLevel(AccessLevel.ADMIN)
public class CancelJobsResource {
    @Inject
    private BulkCancellation cancellation;
    @Inject
    private CurrentCaller caller;

    @POST
    @Audited
    @Destructive
    @QueueFrom(Source.PATH)
    public BulkCancellation.Page cancel(@Encoded @PathParam("queue") String queue, byte[] body) {
        return cancellation.cancel(caller.get().tenant(), Names.ofSegment(queue), CancelJobsRequest.parse(body), caller.mayReadPayloads());
    }
}
